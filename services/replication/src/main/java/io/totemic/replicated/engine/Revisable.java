/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

/**
 * A request whose command may have to be replaced by another one. Maps need this for keys that releases 0.1 to
 * 0.3 have stored under other bytes: a write that has chosen the wrong spelling changes nothing, and is made anew.
 */
public interface Revisable<S, C, R> extends Request<S, C, R> {
    /** On the wire, the numbers of two calls leave room for so many revisions of the first. */
    long REVISIONS_MAX = 1 << 16;

    /** Whether the last command may turn out to need a revision, so that later calls must wait for its result. */
    boolean isProvisional();

    /** Whether a provisional command with this result has changed nothing. If so, the next revision begins. */
    boolean needsRevision(R result);

    /** How often the command was replaced. */
    int revisions();
}
