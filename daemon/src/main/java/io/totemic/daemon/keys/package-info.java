/** {@code totemic keygen} and {@code totemic rekey}, and what a running node does for them. */
package io.totemic.daemon.keys;
