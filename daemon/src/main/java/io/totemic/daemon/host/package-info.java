/** The host of a node: which node it is, which paths root may trust, and whether it was set up anew. */
package io.totemic.daemon.host;
