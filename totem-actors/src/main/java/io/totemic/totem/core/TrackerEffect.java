/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.membership.core.RecoveryPlan;
import io.totemic.membership.core.SealReport;
import io.totemic.protocol.Configuration;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.DiskReceipt;
import io.totemic.protocol.message.Piece;
import io.totemic.protocol.message.Receipt;
import io.totemic.protocol.message.RegularMessage;
import java.util.List;

/** What the retransmit tracker asks its actor to do. */
public sealed interface TrackerEffect {

    /** Calls the method of {@code handler} that is named after this effect. */
    void applyTo(Handler handler);

    /** One method for each effect, so that an effect that is not handled is a compile error. */
    interface Handler {
        void retransmit(Retransmit effect);

        void retransmitPieces(RetransmitPieces effect);

        void reportCongestion(ReportCongestion effect);

        void sendNumbered(SendNumbered effect);

        void sendReceipt(SendReceipt effect);

        /** See {@link SendDiskReceipt}. */
        void sendDiskReceipt(SendDiskReceipt effect);

        /** See {@link ReportDistances}. */
        void reportDistances(ReportDistances effect);

        /** See {@link ReportDisk}. */
        void reportDisk(ReportDisk effect);

        void reportProgress(ReportProgress effect);

        void deliverGap(DeliverGap effect);

        void deliverUnnumbered(DeliverUnnumbered effect);

        void passToken(PassToken effect);

        void passSuspend(PassSuspend effect);

        void passRecover(PassRecover effect);

        void passStartToken(PassStartToken effect);

        void passInstall(PassInstall effect);

        void reportSeal(ReportSeal effect);

        void reportForeign(ReportForeign effect);

        void noteStored(NoteStored effect);

        void deliver(Deliver effect);

        void deliverConfiguration(DeliverConfiguration effect);

        void reportSlowReceiver(ReportSlowReceiver effect);

        void reportCaughtUp(ReportCaughtUp effect);

        void reportSlowMember(ReportSlowMember effect);

        void reportPromptMember(ReportPromptMember effect);
    }

    /** Multicast these frames again, unchanged. */
    record Retransmit(List<RegularMessage> frames) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.retransmit(this);
        }
    }

    /** Multicast these pieces of frames. */
    record RetransmitPieces(List<Piece> pieces) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.retransmitPieces(this);
        }
    }

    /** Log that the paths to this node are congested, or that they no longer are. */
    record ReportCongestion(boolean isOver) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.reportCongestion(this);
        }
    }

    /** To the holder: the token, and what the tracker has done in this visit. */
    record PassToken(TokenArrival arrival) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.passToken(this);
        }
    }

    /** To the holder and to the sync barrier. */
    record PassSuspend() implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.passSuspend(this);
        }
    }

    /** To the holder, with the old frames that are to be sent again. */
    record PassRecover(RecoveryPlan plan, List<OldFrame> encapsulated) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.passRecover(this);
        }
    }

    /** To the holder. */
    record PassStartToken(RingId ringId) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.passStartToken(this);
        }
    }

    /** To the holder. */
    record PassInstall(RecoveryPlan plan) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.passInstall(this);
        }
    }

    /** To the membership protocol. */
    record ReportSeal(SealReport report) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.reportSeal(this);
        }
    }

    /** To the membership protocol: a node sends on another ring. */
    record ReportForeign(NodeId from, RingId ringId) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.reportForeign(this);
        }
    }

    /** For the probe: a safe frame was stored. */
    record NoteStored(RegularMessage frame) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.noteStored(this);
        }
    }

    /** To the sync barrier: frames in order. */
    record Deliver(List<RegularMessage> frames) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.deliver(this);
        }
    }

    /** To the sync barrier, in one sequence with the frames. */
    record DeliverConfiguration(Configuration configuration) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.deliverConfiguration(this);
        }
    }

    /** For the log: the ring waits for {@code node}, which is {@code framesBehind} frames behind. */
    record ReportSlowReceiver(NodeId node, int framesBehind) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.reportSlowReceiver(this);
        }
    }

    /** For the log: the ring no longer waits for {@code node}. */
    record ReportCaughtUp(NodeId node, int mostFramesBehind, long afterNs) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.reportCaughtUp(this);
        }
    }

    /** For the log: {@code node} takes {@code delayNs} on average to pass the token on. */
    record ReportSlowMember(NodeId node, long delayNs) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.reportSlowMember(this);
        }
    }

    /** For the log: {@code node} is no longer slow, or there is too little traffic to tell. */
    record ReportPromptMember(NodeId node, long afterNs) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.reportPromptMember(this);
        }
    }

    /** Multicast these frames of the sequencer, which are stored here. */
    record SendNumbered(List<RegularMessage> frames) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.sendNumbered(this);
        }
    }

    /** Tell another member how far the disk of this node has got. */
    record SendDiskReceipt(NodeId target, DiskReceipt receipt, boolean isBesideToken) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.sendDiskReceipt(this);
        }
    }

    /** Tell the holder which members of the operating ring are far away. */
    record ReportDistances(Distances distances) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.reportDistances(this);
        }
    }

    /** Tell the replicas how far the disk of another member has got. */
    record ReportDisk(DiskReceipt receipt) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.reportDisk(this);
        }
    }

    /** Send the receipt to each of these members. */
    record SendReceipt(NodeSet targets, Receipt receipt) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.sendReceipt(this);
        }
    }

    /** To the holder. */
    record ReportProgress(ForwardProgress progress) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.reportProgress(this);
        }
    }

    /** To the sync barrier, in one sequence with the frames: the frame with this seq is missing. */
    record DeliverGap(RingId ringId, int seq) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.deliverGap(this);
        }
    }

    /** To the sync barrier, after a gap: forwards of this node that it has not seen numbered. */
    record DeliverUnnumbered(List<RegularMessage> frames) implements TrackerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.deliverUnnumbered(this);
        }
    }
}
