/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import java.util.IdentityHashMap;

/**
 * Runs the calls of JDBC outside of the calling process. A database goes on with a statement when its client pauses or
 * crashes. One that lies in the JVM would otherwise keep its own locks for ever, and lose its threads with a node.
 */
final class Databases {

    /** Beyond so many prepared statements, the older ones lose their text in the timeline. */
    private static final int STATEMENTS_MAX = 10_000;

    private final Strands strands;
    private final RunLog log;
    private final IdentityHashMap<Object, String> prepared = new IdentityHashMap<>();
    private String preparing;

    Databases(final Strands strands, final RunLog log) {
        this.strands = strands;
        this.log = log;
    }

    void onPrepare(final String sql) {
        preparing = sql;
    }

    void onPrepared(final Object statement) {
        if (prepared.size() >= STATEMENTS_MAX) {
            prepared.clear();
        }
        prepared.put(statement, preparing);
    }

    void onCall(final Object target, final String sql) {
        final Strand self = strands.current();
        if (self.outsideCalls++ == 0) {
            self.inside = self.context;
            self.sql = sql == null ? prepared.get(target) : sql;
            self.context = new Context(null, self.context.isUser());
        }
    }

    /** Returns whether the calling strand is back in its process, which may have been paused or ended meanwhile. */
    boolean onAnswer(final Throwable failure) {
        final Strand self = strands.current();
        if (--self.outsideCalls > 0) {
            return false;
        }
        self.context = self.inside;
        if (self.context.owner() != null) {
            final String call = Frames.lastCall();
            if (failure != null || !(call.startsWith("connect") || call.startsWith("getConnection"))) {
                log.add(
                        self.context.owner(),
                        RunLog.Kind.DATA,
                        "JDBC " + call
                                + (failure == null
                                        ? ""
                                        : ", fails with " + failure.getClass().getSimpleName())
                                + (self.sql == null
                                        ? ""
                                        : ": " + self.sql.strip().replaceAll("\\s+", " ")));
            }
        }
        strands.checkpoint();
        return true;
    }
}
