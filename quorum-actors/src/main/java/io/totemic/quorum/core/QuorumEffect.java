/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.VoteChange;

/** An effect requested by the votequorum core. */
public sealed interface QuorumEffect {

    /** Calls the method of {@code handler} for this effect. */
    void applyTo(Handler handler);

    /** Has one method for each effect, so that a missing one is a compile error. */
    interface Handler {
        void contribute(Contribute effect);

        void submit(Submit effect);

        void publish(Publish effect);

        void reach(Reach effect);

        void answer(Answer effect);

        void track(Track effect);

        void keep(Keep effect);
    }

    /** Send the contribution of this node to the synchronisation of a ring to the barrier. */
    record Contribute(RingId ringId, byte[] contribution) implements QuorumEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.contribute(this);
        }
    }

    /** Send a message to all members, through the token holder. */
    record Submit(byte[] message) implements QuorumEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.submit(this);
        }
    }

    /** Notify the subscribers and log the status. */
    record Publish(QuorumStatus status) implements QuorumEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.publish(this);
        }
    }

    /** Send the quorum decision after a synchronisation or after messages to the barrier, which waits for it. */
    record Reach(RingId ringId, QuorumVerdict verdict) implements QuorumEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.reach(this);
        }
    }

    /** Reply to a request for a change. */
    record Answer(int ticket, VoteChange result) implements QuorumEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.answer(this);
        }
    }

    /** Store what this node knows of the cluster's roster on disk, and report when it is there. */
    record Keep(RosterRecord record) implements QuorumEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.keep(this);
        }
    }

    /** Store the highest number of expected votes on disk. */
    record Track(int votes) implements QuorumEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.track(this);
        }
    }
}
