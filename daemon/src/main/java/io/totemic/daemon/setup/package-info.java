/** The commands that prepare the folders for a cluster of keepers, and renew their certificates and tokens. */
package io.totemic.daemon.setup;
