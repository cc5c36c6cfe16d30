/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.reload.core;

import io.totemic.protocol.Guarantee;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.ReloadResult;
import io.totemic.protocol.RingId;

/** What the agreement on reloads asks its actor to do. */
public sealed interface ReloadEffect {

    /** Calls the method of {@code handler} that is named after this effect. */
    void applyTo(Handler handler);

    /** One method for each effect, so that an effect that is not handled is a compile error. */
    interface Handler {
        void contribute(Contribute effect);

        void submit(Submit effect);

        void read(Read effect);

        void apply(Apply effect);

        void answer(Answer effect);

        void log(Log effect);
    }

    /** To the barrier: this node's contribution to the synchronisation of a ring. */
    record Contribute(RingId ringId, byte[] contribution) implements ReloadEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.contribute(this);
        }
    }

    /** To the holder: a message to be ordered. */
    record Submit(byte[] message, Guarantee guarantee) implements ReloadEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.submit(this);
        }
    }

    /** Read the configuration file of this node, or the proposal if it is not empty, for {@code reload}. */
    record Read(ReloadId reload, String proposal) implements ReloadEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.read(this);
        }
    }

    /**
     * Change to the file that was read for {@code reload}.
     *
     * @param together the nodes that do so at this place in the order; only this one if it makes up for a reload
     */
    record Apply(ReloadId reload, Reading.Ready file, NodeSet together) implements ReloadEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.apply(this);
        }
    }

    /** To the sender of the request with this ticket. */
    record Answer(int ticket, ReloadResult result) implements ReloadEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.answer(this);
        }
    }

    /** For the log. */
    record Log(boolean isWarning, String sentence) implements ReloadEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.log(this);
        }
    }
}
