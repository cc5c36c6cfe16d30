/** The one examination of a node's file and host, which serves the start, {@code --check} and the doctor. */
package io.totemic.daemon.examination;
