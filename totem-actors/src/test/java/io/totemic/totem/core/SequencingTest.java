/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Dispatch.Purpose;
import io.totemic.protocol.message.Reservation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The holder of node 2 of three, as a writer and as the node that reserves the token. */
final class SequencingTest {

    private static final Reservation OF_NODE_1 = new Reservation(1, 7, 900);
    private static final String PASSED = "token to 3";

    private final HolderDriver node = HolderDriver.pastVetoes(2);

    @Test
    void shouldReserveTheTokenAfterARowOfCallsAndResignOnlyForABusyWriter() {
        callInARow(node);

        assertThat(node.visit(node.token(0))).endsWith("grant");
        assertThat(node.submit(Purpose.CALL)).startsWith("forward 1 to 2");
        node.nowNs += ReservationPolicy.PAUSE_NS + 1;
        node.visit(node.token(2).reservation(node.sent().reservation()));
        assertThat(node.sent().vetoHops()).isZero();
        node.visit(node.token(2 + ReservationPolicy.BUSY_FRAMES)
                .reservation(node.sent().reservation()));
        assertThat(node.sent().vetoHops()).isEqualTo(3);
    }

    @Test
    void shouldReserveTheTokenOfAQuietRingOnlyIfItHasEverMadeACall() {
        node.visit(node.token(0));
        node.nowNs += ReservationPolicy.PAUSE_NS;
        assertThat(node.visit(node.token(0))).doesNotContain("grant");

        node.submit(Purpose.CALL);
        assertThat(node.visit(node.token(1))).contains("multicast 2").doesNotContain("grant");
        node.visit(node.token(2));
        node.nowNs += ReservationPolicy.PAUSE_NS;
        assertThat(node.visit(node.token(2))).endsWith("grant");
    }

    @Test
    void shouldAskForTheHeldTokenIfAForwardIsLost() {
        for (int visit = 0; visit <= RestWatch.VISITS; visit++) {
            visitReserved(0);
        }
        node.submit(Purpose.CALL);

        assertThat(node.after(Sequencer.REST_NS + 1_000_000)).contains("hold cancel on " + HolderDriver.RING);
    }

    @Test
    void shouldNotReserveAgainstAVetoOrWithAMissingFrame() {
        callInARow(node);
        assertThat(node.visit(node.token(0).vetoHops(2)))
                .contains("multicast 1")
                .doesNotContain("grant");
        callInARow(node);
        assertThat(node.visit(node.token(2), 1)).contains("multicast 3").doesNotContain("grant");
    }

    @Test
    void shouldAskForTheTokenForAnOrdinaryMessageAndLetNoCallOvertakeIt() {
        visitReserved(0);

        assertThat(node.submit(1)).containsExactly("hold cancel on " + HolderDriver.RING);
        assertThat(node.submit(Purpose.CALL)).isEmpty();
        assertThat(visitReserved(0)).containsExactly(PASSED);
        assertThat(node.sent().vetoHops()).isEqualTo(3);
        assertThat(node.visit(node.token(0))).contains("multicast 1");
    }

    @Test
    void shouldTakeBackOnlyWhatWasNotNumberedOnceItHasAllFrames() {
        visitReserved(0);
        node.submit(Purpose.CALL, 10);
        node.submit(Purpose.CALL, 20);
        node.submit(30);

        assertThat(node.visit(node.token(1), 0)).containsExactly(PASSED);
        node.progress(new ForwardProgress(7, 1, 0, ForwardProgress.News.NUMBERED));
        node.visit(node.token(1));

        final int headerBytes = PacketLayout.LENGTHS_OFFSET + PacketLayout.LENGTH_BYTES + PacketLayout.SERVICE_BYTES;
        assertThat(node.multicast())
                .extracting(frame -> frame.payload().length - headerBytes)
                .containsExactly(20, 30);
    }

    @Test
    void shouldVetoWhenAForwardIsNotNumbered() {
        visitReserved(0);
        node.submit(Purpose.CALL);
        visitReserved(0);
        node.nowNs += Sequencer.REST_NS;
        visitReserved(0);
        assertThat(node.sent().vetoHops()).isZero();

        visitReserved(0);

        assertThat(node.sent().vetoHops()).isEqualTo(3);
    }

    @Test
    void shouldTellTheOthersOfAConfirmationUnlessAForwardDoes() {
        visitReserved(0);
        node.progress(new ForwardProgress(7, 0, 4, ForwardProgress.News.CONFIRMED));
        assertThat(node.after(Forwarder.CONFIRMATION_DELAY_NS)).containsExactly("confirm 4");

        node.progress(new ForwardProgress(7, 0, 5, ForwardProgress.News.CONFIRMED));
        node.submit(Purpose.CALL);
        assertThat(node.after(Forwarder.CONFIRMATION_DELAY_NS)).isEmpty();
    }

    @Test
    void shouldHandOpenForwardsToTheTrackerWhenTheRingEnds() {
        visitReserved(0);
        node.submit(Purpose.CALL);
        node.holder.onSuspend();

        assertThat(node.seal(Totems.ring(1, 12))).startsWith("open [1]");
    }

    private List<String> visitReserved(final int seq) {
        return node.visit(node.token(seq).reservation(OF_NODE_1));
    }

    private static void callInARow(final HolderDriver driver) {
        for (int i = 0; i < ReservationPolicy.CALLS_IN_A_ROW; i++) {
            driver.submit(Purpose.CALL);
        }
    }
}
