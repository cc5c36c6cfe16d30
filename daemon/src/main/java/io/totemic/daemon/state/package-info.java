/** {@code totemic state}: shows, verifies and repairs a state directory. */
package io.totemic.daemon.state;
