/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import static io.totemic.totem.core.Totems.*;
import static io.totemic.totem.core.TrackerDriver.*;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.membership.core.RecoveryPlan;
import io.totemic.protocol.Level;
import io.totemic.protocol.RingId;
import io.totemic.protocol.codec.RegularMessageCodec;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.RegularMessage;
import org.junit.jupiter.api.Test;

/** Safe delivery: paper section 4, and 5.4 for the end of a ring. */
class SafeDeliveryPaperTest {

    private static final RingId LATER = ring(1, 12);

    /** Two consecutive arus cover it: each member could have lowered the aru in the rotation between them. */
    @Test
    void shouldDeliverASafeMessageWhenTwoArusCoverIt() {
        final TrackerDriver two = TrackerDriver.installed();

        assertThat(two.receive(safe(OLD, 3, 1))).containsExactly("held 1");
        assertThat(two.visit(two.token(1, 0))).containsExactly("token");
        assertThat(two.visit(two.token(1, 1))).containsExactly("token");
        assertThat(two.visit(two.token(1, 1))).containsExactly("token", "deliver 1");
    }

    /** The first of the two arus is the one that the sender has written itself. */
    @Test
    void shouldDeliverAnOwnSafeMessageAfterOneRotation() {
        final TrackerDriver two = TrackerDriver.installed();
        two.visit(two.token(0, 0));

        assertThat(two.originate(safe(OLD, 2, 1))).containsExactly("held 1");
        assertThat(two.visit(two.token(1, 1))).containsExactly("token", "deliver 1");
    }

    /** Node 3 raises the aru as it likes. Whoever came before it could not say that it lacks the second frame. */
    @Test
    void shouldWaitWithAnOwnSafeMessageIfAnotherMemberKeptTheAruLow() {
        final TrackerDriver two = TrackerDriver.installed();
        two.receive(1);
        two.visit(two.token(1, 0));
        two.originate(safe(OLD, 2, 2));

        assertThat(two.visit(two.token(2, 2))).containsExactly("token");
        assertThat(two.visit(two.token(2, 2))).containsExactly("token", "deliver 2");
    }

    @Test
    void shouldWaitWithAnOwnSafeMessageThatAMemberLacks() {
        final TrackerDriver two = TrackerDriver.installed();
        two.visit(two.token(0, 0));
        two.originate(safe(OLD, 2, 1));

        assertThat(two.visit(two.token(1, 0))).containsExactly("token");
        assertThat(two.visit(two.token(1, 1))).containsExactly("token");
        assertThat(two.visit(two.token(1, 1))).containsExactly("token", "deliver 1");
    }

    @Test
    void shouldNotTakeAnAruForHeldThatFellAgain() {
        final TrackerDriver two = TrackerDriver.installed();
        two.receive(safe(OLD, 3, 1), safe(OLD, 3, 2));

        assertThat(two.visit(two.token(2, 2))).containsExactly("token");
        assertThat(two.visit(two.token(2, 1))).containsExactly("token", "deliver 1");
        assertThat(two.visit(two.token(2, 2))).containsExactly("token");
        assertThat(two.visit(two.token(2, 2))).containsExactly("token", "deliver 2");
    }

    /** There is one order: everything after an undelivered safe message waits, agreed or not. */
    @Test
    void shouldMakeAgreedMessagesWaitBehindASafeOne() {
        final TrackerDriver two = TrackerDriver.installed();

        assertThat(two.receive(frame(OLD, 3, 1), safe(OLD, 3, 2), frame(OLD, 3, 3)))
                .containsExactly("deliver 1", "held 2");
        two.visit(two.token(3, 2));
        assertThat(two.visit(two.token(3, 2))).containsExactly("token", "deliver 2 3");
    }

    @Test
    void shouldNotFreeWhatIsNotDelivered() {
        final TrackerDriver two = TrackerDriver.installed();
        two.receive(safe(OLD, 3, 1));
        two.visit(two.token(1, 1));
        two.visit(two.token(1, 1));

        assertThat(two.arrival().released()).isZero();
        two.visit(two.token(1, 1));
        assertThat(two.arrival().released()).isEqualTo(1);
    }

    /**
     * All members have what one has delivered, so it belongs to the old configuration for the whole transitional one.
     */
    @Test
    void shouldDeliverInTheOldConfigurationWhatOneMemberHasDelivered() {
        final TrackerDriver two = TrackerDriver.installed();
        two.receive(safe(OLD, 3, 1), safe(OLD, 3, 2), frame(OLD, 3, 3));
        two.suspend();
        final RecoveryPlan plan =
                new RecoveryPlan(NEW, nodes(1, 2, 4), OLD, nodes(1, 2, 3), nodes(1, 2), true, 4, 1, Level.CURRENT);
        two.recover(plan);

        assertThat(two.install(plan))
                .containsExactly(
                        "install 1.8",
                        "deliver 1",
                        "transitional 1.8 after 1.4: 1 2, left 3",
                        "deliver 2 3",
                        "regular 1.8: 1 2 4, joined 4");
    }

    /** After a missing frame, only messages of transitional members are delivered, since they cannot depend on it. */
    @Test
    void shouldDeliverBeyondAHoleOnlyWhatThoseSentWhoComeAlong() {
        final TrackerDriver two = TrackerDriver.installed();
        two.receive(safe(OLD, 3, 1), safe(OLD, 3, 3), safe(OLD, 1, 4));
        two.suspend();
        two.recover(planOfNew(0));

        assertThat(two.install(planOfNew(0)))
                .containsExactly(
                        "install 1.8",
                        "transitional 1.8 after 1.4: 1 2, left 3",
                        "deliver 1",
                        "gap 2",
                        "deliver 4",
                        "regular 1.8: 1 2 4, joined 4");
    }

    /**
     * A member that had everything when the attempt failed may have enabled others to install the ring. It delivers
     * what they delivered, even if it goes on without them.
     */
    @Test
    void shouldBeObligedByAnAttemptThatOthersMayHaveCompleted() {
        final TrackerDriver two = TrackerDriver.installed();
        two.receive(frame(OLD, 1, 1), safe(OLD, 1, 3), safe(OLD, 3, 4));
        two.suspend();
        two.recover(planOfNew(1));
        recovered(two);
        two.suspend();

        two.recover(alone());
        assertThat(two.recoveryFrames(2)).extracting(RegularMessage::isSafe).containsExactly(true, false);
        assertThat(two.install(alone()))
                .containsExactly(
                        "install 1.c",
                        "transitional 1.c after 1.4: 2, left 1 3",
                        "gap 2",
                        "deliver 3",
                        "regular 1.c: 2, joined ");
    }

    @Test
    void shouldNotBeObligedByAnAttemptThatNobodyCanHaveCompleted() {
        final TrackerDriver two = TrackerDriver.installed();
        two.receive(frame(OLD, 1, 1), safe(OLD, 1, 3));
        two.suspend();
        two.recover(planOfNew(1));
        two.visit(OrfToken.draft(node(1), NEW).tokenSeq(0).seq(0).aru(-1, 1));
        two.suspend();
        two.recover(alone());

        assertThat(two.install(alone())).noneMatch(step -> step.startsWith("deliver"));
    }

    /** The frame that carries the message marks the obligation for the other transitional members. */
    @Test
    void shouldTakeOverTheObligationOfACompanion() {
        final TrackerDriver two = TrackerDriver.installed();
        two.receive(frame(OLD, 1, 1));
        two.suspend();
        final RecoveryPlan plan =
                new RecoveryPlan(NEW, nodes(2, 3), OLD, nodes(1, 2, 3), nodes(2, 3), true, 2, 1, Level.CURRENT);
        two.recover(plan);
        assertThat(two.receive(
                        encapsulating(3, 1, true, safe(OLD, 1, 3)), encapsulating(3, 2, false, frame(OLD, 1, 4))))
                .containsExactly("held 3");

        assertThat(two.install(plan)).contains("deliver 3").doesNotContain("deliver 3 4");
    }

    /** Seed 22786: in an interrupted exchange the mark had arrived, but not the message before it. */
    @Test
    void shouldForgetAnObligationThatCameWithAnIncompleteExchange() {
        final TrackerDriver two = TrackerDriver.installed();
        two.receive(frame(OLD, 1, 1));
        two.suspend();
        final RecoveryPlan plan =
                new RecoveryPlan(NEW, nodes(2, 3), OLD, nodes(1, 2, 3), nodes(2, 3), true, 2, 1, Level.CURRENT);
        two.recover(plan);
        two.receive(encapsulating(3, 2, true, frame(OLD, 1, 4)));
        two.suspend();
        two.recover(alone());

        assertThat(two.install(alone())).noneMatch(step -> step.startsWith("deliver"));
    }

    @Test
    void shouldNotWaitForSafetyOfFramesOfRecovery() {
        final TrackerDriver two = TrackerDriver.installed();
        two.suspend();
        two.recover(planOfNew(0));
        two.receive(encapsulating(1, 1, true, frame(OLD, 1, 1)), frame(NEW, 1, 2));

        assertThat(two.install(planOfNew(0))).endsWith("regular 1.8: 1 2 4, joined 4", "deliver 2");
    }

    /** Two tokens with a clear flag, and everything up to the second one has been received. */
    private static void recovered(final TrackerDriver two) {
        two.visit(OrfToken.draft(node(1), NEW).tokenSeq(0).seq(0).aru(-1, 1));
        two.visit(OrfToken.draft(node(1), NEW).tokenSeq(1).seq(0).aru(0, 0));
    }

    private static RecoveryPlan alone() {
        return new RecoveryPlan(LATER, nodes(2), OLD, nodes(1, 2, 3), nodes(2), true, 2, 1, Level.CURRENT);
    }

    private static RegularMessage safe(final RingId ringId, final int sender, final int seq) {
        return new RegularMessage(node(sender), seq, 0, ringId, false, true, text("s" + seq));
    }

    private static RegularMessage encapsulating(
            final int sender, final int seq, final boolean isObligation, final RegularMessage old) {
        return new RegularMessage(node(sender), seq, 0, NEW, true, isObligation, RegularMessageCodec.encapsulate(old));
    }
}
