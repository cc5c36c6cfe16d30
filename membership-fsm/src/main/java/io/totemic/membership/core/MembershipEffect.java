/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.GatherReason;
import io.totemic.protocol.Level;
import io.totemic.protocol.LinkFault;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.StateName;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.MergeDetect;
import io.totemic.protocol.message.Nodelist;
import java.util.List;

/** An effect requested by the membership protocol. */
public sealed interface MembershipEffect {

    /** Calls the method of {@code handler} for this effect. */
    void applyTo(Handler handler);

    /** Has one method for each effect, so that a missing one is a compile error. */
    interface Handler {
        void sendJoin(SendJoin effect);

        void sendCommitToken(SendCommitToken effect);

        void sendMergeDetect(SendMergeDetect effect);

        void sendNodelist(SendNodelist effect);

        void adoptNodelist(AdoptNodelist effect);

        void linkFaultFound(LinkFaultFound effect);

        void quarantined(Quarantined effect);

        void sendRefusal(SendRefusal effect);

        void ringHeldDown(RingHeldDown effect);

        void persistRingSeq(PersistRingSeq effect);

        void suspend(Suspend effect);

        void seal(Seal effect);

        void recover(Recover effect);

        void startToken(StartToken effect);

        void install(Install effect);

        void stateEntered(StateEntered effect);
    }

    /** Broadcast a JOIN to all nodes, this one included. */
    record SendJoin(Join join) implements MembershipEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.sendJoin(this);
        }
    }

    /** Send the commit token to one node, which may be this one. */
    record SendCommitToken(NodeId target, CommitToken token) implements MembershipEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.sendCommitToken(this);
        }
    }

    /** Broadcast a report of the nodes that this node hears. */
    record SendMergeDetect(MergeDetect message) implements MembershipEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.sendMergeDetect(this);
        }
    }

    /** Send the nodelist to a node that has another edition, or ask that node for its own, which is later. */
    record SendNodelist(NodeId target, ClusterId cluster, long edition, boolean isQuestion)
            implements MembershipEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.sendNodelist(this);
        }
    }

    /** Take over a later edition of the nodelist; then call {@code onSettings} and {@code onEdition}. */
    record AdoptNodelist(ClusterId cluster, long edition, List<Nodelist.Entry> nodes) implements MembershipEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.adoptNodelist(this);
        }
    }

    /** Log and count a faulty link that prevents rings from merging. */
    record LinkFaultFound(LinkFault fault) implements MembershipEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.linkFaultFound(this);
        }
    }

    /** Log that a node is quarantined for {@code holdNs} because it was lost too often. */
    record Quarantined(NodeId node, long holdNs) implements MembershipEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.quarantined(this);
        }
    }

    /** Send a JOIN that excludes a node which is too old, to that node alone. */
    record SendRefusal(NodeId target, Join join) implements MembershipEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.sendRefusal(this);
        }
    }

    /** Log that the ring is below the level of this node, because of the members that are {@code behind}. */
    record RingHeldDown(RingId ringId, Level level, NodeSet behind) implements MembershipEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.ringHeldDown(this);
        }
    }

    /** Store the sequence on disk, then call {@code onRingSeqPersisted}. */
    record PersistRingSeq(long seq) implements MembershipEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.persistRingSeq(this);
        }
    }

    /** Stop handling tokens and delivering messages, but continue to store frames of the old ring. */
    record Suspend() implements MembershipEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.suspend(this);
        }
    }

    /** Accept no further frames of the old ring; then call {@code onSealReport}. */
    record Seal(RingId attempt) implements MembershipEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.seal(this);
        }
    }

    /** Start the recovery rotations. */
    record Recover(RecoveryPlan plan) implements MembershipEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.recover(this);
        }
    }

    /** Create the first token of the ring: all members are in RECOVERY. */
    record StartToken(RingId ringId) implements MembershipEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.startToken(this);
        }
    }

    /** Deliver the remaining messages of the old ring and both configurations, then send messages on the new ring. */
    record Install(RecoveryPlan plan) implements MembershipEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.install(this);
        }
    }

    /**
     * Log and count a state change.
     *
     * @param state the state that was entered
     * @param reason why GATHER was entered; null for other states
     * @param ringId the current ring id; in COMMIT and RECOVERY, the id of the ring being formed
     * @param joined members that joined; empty except for OPERATIONAL
     * @param left members that left; empty except for OPERATIONAL
     * @param failed those of {@code left} that sent no LEAVE
     */
    record StateEntered(
            StateName state, GatherReason reason, RingId ringId, NodeSet joined, NodeSet left, NodeSet failed)
            implements MembershipEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.stateEntered(this);
        }
    }
}
