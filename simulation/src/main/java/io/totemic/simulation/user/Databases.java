/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

/**
 * Runs the calls of JDBC outside of the calling process. A database goes on with a statement when its client pauses or
 * crashes. One that lies in the JVM would otherwise keep its own locks for ever, and lose its threads with a node.
 */
final class Databases {

    private final Strands strands;
    private final RunLog log;

    Databases(final Strands strands, final RunLog log) {
        this.strands = strands;
        this.log = log;
    }

    void onCall() {
        final Strand self = strands.current();
        if (self.outsideCalls++ == 0) {
            self.inside = self.context;
            self.context = new Context(null, self.context.isUser());
        }
    }

    /** Returns whether the calling strand is back in its process, which may have been paused or ended meanwhile. */
    boolean onAnswer(final boolean hasFailed) {
        final Strand self = strands.current();
        if (--self.outsideCalls > 0) {
            return false;
        }
        self.context = self.inside;
        if (self.context.owner() != null) {
            final String call = Frames.lastCall();
            if (!call.startsWith("connect") && !call.startsWith("getConnection") && !call.startsWith("executeQuery")) {
                log.add(self.context.owner(), RunLog.Kind.HOLDER, "JDBC " + call + (hasFailed ? ", fails" : ""));
            }
        }
        strands.checkpoint();
        return true;
    }
}
