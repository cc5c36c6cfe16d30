/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.MergeDetect;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Receipt;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.protocol.message.TokenHoldCancel;
import java.util.List;

/** What the token holder asks its actor to do. */
public sealed interface HolderEffect {

    /** Calls the method of {@code handler} that is named after this effect. */
    void applyTo(Handler handler);

    /** One method for each effect, so that an effect that is not handled is a compile error. */
    interface Handler {
        void multicast(Multicast effect);

        void sendToken(SendToken effect);

        void originated(Originated effect);

        void sendForward(SendForward effect);

        void sendConfirmation(SendConfirmation effect);

        void startSequencer(StartSequencer effect);

        void recallToken(RecallToken effect);

        void passOpenForwards(PassOpenForwards effect);

        void passSeal(PassSeal effect);

        void reportFirstToken(ReportFirstToken effect);

        void reportTokenLost(ReportTokenLost effect);

        void reportUsedUp(ReportUsedUp effect);

        void reportFailedToReceive(ReportFailedToReceive effect);

        void reportRecoveryComplete(ReportRecoveryComplete effect);

        void sendMergeDetect(SendMergeDetect effect);

        void sendTokenHoldCancel(SendTokenHoldCancel effect);

        void returnCredit(ReturnCredit effect);

        void warnTokenLate(WarnTokenLate effect);

        void logRetransmitList(LogRetransmitList effect);
    }

    /** Send these frames to all peers. */
    record Multicast(List<RegularMessage> frames) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.multicast(this);
        }
    }

    /** Unicast; the target may be this node. */
    record SendToken(NodeId target, OrfToken token) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.sendToken(this);
        }
    }

    /** To the tracker: frames numbered in this visit. */
    record Originated(RingId ringId, List<RegularMessage> frames) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.originated(this);
        }
    }

    /** To the tracker, after everything that was numbered. */
    record PassSeal(RingId attempt) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.passSeal(this);
        }
    }

    /** To the membership protocol. */
    record ReportFirstToken(RingId ringId) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.reportFirstToken(this);
        }
    }

    /** To the membership protocol: the ring has used half of its seqs, and must be replaced. */
    record ReportUsedUp(RingId ringId) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.reportUsedUp(this);
        }
    }

    /** To the membership protocol. */
    record ReportTokenLost(RingId ringId) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.reportTokenLost(this);
        }
    }

    /** To the membership protocol. */
    record ReportFailedToReceive(RingId ringId) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.reportFailedToReceive(this);
        }
    }

    /** To the membership protocol. */
    record ReportRecoveryComplete(RingId ringId) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.reportRecoveryComplete(this);
        }
    }

    /** Broadcast. */
    record SendMergeDetect(MergeDetect message) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.sendMergeDetect(this);
        }
    }

    /** Broadcast. */
    record SendTokenHoldCancel(TokenHoldCancel message) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.sendTokenHoldCancel(this);
        }
    }

    /** To the group service: {@code bytes} of its messages have left the send queue. */
    record ReturnCredit(long bytes) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.returnCredit(this);
        }
    }

    /** For the log: no token has arrived for {@code lateNs}. */
    record WarnTokenLate(long lateNs) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.warnTokenLate(this);
        }
    }

    /** For the log: the retransmit list as it arrived. */
    record LogRetransmitList(int[] seqs) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.logRetransmitList(this);
        }
    }

    /** To the sequencer, which may be that of this node. */
    record SendForward(NodeId target, Forward forward) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.sendForward(this);
        }
    }

    /** Send the receipt to each of these members. */
    record SendConfirmation(NodeSet targets, Receipt receipt) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.sendConfirmation(this);
        }
    }

    /** To the sequencer of this node, after {@link Originated}. */
    record StartSequencer(Sequencer.Grant grant) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.startSequencer(this);
        }
    }

    /** To the sequencer of this node: a member needs the token. */
    record RecallToken() implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.recallToken(this);
        }
    }

    /** To the tracker, before the seal: forwards that are not known to be numbered. */
    record PassOpenForwards(List<Forward> forwards) implements HolderEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.passOpenForwards(this);
        }
    }
}
