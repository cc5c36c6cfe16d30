/** {@code totemic node}: starts a node with its servers, reloads it and stops it. Start at {@code NodeStart}. */
package io.totemic.daemon.node;
