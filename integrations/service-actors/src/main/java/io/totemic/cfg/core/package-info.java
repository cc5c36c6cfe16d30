/**
 * The vote on the shutdown of a node, without I/O. Start at {@code ShutdownVote}. May import {@code protocol} and the
 * JDK's data types.
 */
package io.totemic.cfg.core;
