/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import static io.totemic.totem.core.Totems.MILLISECOND;
import static io.totemic.totem.core.Totems.MISS_COUNT;
import static io.totemic.totem.core.Totems.node;
import static io.totemic.totem.core.Totems.nodes;
import static io.totemic.totem.core.TrackerDriver.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.membership.core.RecoveryPlan;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.message.Congestion;
import io.totemic.protocol.message.Piece;
import io.totemic.protocol.message.RegularMessage;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** How the tracker of node 2 marks congestion, asks for pieces, and sends them. */
class PiecesTest {

    private static final int PIECES = 20;

    private final TrackerDriver driver = installed();
    private int nextPiece;

    private static TrackerDriver installed() {
        final RecoveryPlan plan = new RecoveryPlan(
                OLD, nodes(1, 2, 3), Totems.ring(2, 0), NodeSet.EMPTY, nodes(2), false, 0, 0, Level.CURRENT);
        final TrackerDriver driver = new TrackerDriver();
        driver.recover(plan);
        driver.install(plan);
        return driver;
    }

    private static RegularMessage longFrame(final int seq) {
        final byte[] payload = new byte[PIECES * Piece.BYTES - 1];
        new SplittableRandom(seq).nextBytes(payload);
        return new RegularMessage(node(3), seq, 0, OLD, false, false, payload);
    }

    private static Congestion congestion(final int framePieces, final int hops, final long... missing) {
        return new Congestion(framePieces, hops, 0, missing);
    }

    private Congestion mark() {
        return driver.arrival().token().congestion();
    }

    private void missFrames(final int seq, final int requests, final Congestion arriving) {
        for (int visit = 0; visit < requests * MISS_COUNT; visit++) {
            driver.nowNs += MILLISECOND;
            driver.visit(driver.token(seq, 0).congestion(arriving));
        }
    }

    /** Each request for frame 1 brings one piece. */
    private void repairSlowly(final int requests) {
        for (int request = 0; request < requests; request++) {
            driver.receive(Piece.of(longFrame(1), nextPiece++));
            missFrames(1, 1, Congestion.NONE);
        }
    }

    @Test
    void shouldHalveTheLimitForEachRequestButTheFirst() {
        missFrames(1, 1, Congestion.NONE);
        assertThat(driver.requests()).containsExactly(1);
        assertThat(mark().isPresent()).isFalse();

        for (final int expected : List.of(16, 8, 4, 2, 1, 1)) {
            repairSlowly(1);
            assertThat(mark().framePieces()).isEqualTo(expected);
        }
    }

    @Test
    void shouldNotShortenFramesFurtherForACutPath() {
        missFrames(1, 6, Congestion.NONE);

        assertThat(mark().framePieces()).isEqualTo(Congestion.FRAME_PIECES_MAX);
    }

    @Test
    void shouldDoubleTheLimitAfterClearFramesOrAClearTime() {
        repairSlowly(4);
        for (int seq = 1; seq <= FrameLimit.CLEAR_FRAMES; seq++) {
            driver.receive(seq);
        }

        driver.visit(driver.token(FrameLimit.CLEAR_FRAMES, 0));
        assertThat(mark().framePieces()).isEqualTo(8);

        driver.nowNs += 2 * FrameLimit.CLEAR_NS;
        driver.visit(driver.token(FrameLimit.CLEAR_FRAMES, 0));
        assertThat(mark().isPresent()).isFalse();
    }

    @Test
    void shouldPassTheMarkOfAnotherMemberOnForOneRotation() {
        driver.visit(driver.token(0, 0).congestion(congestion(4, 2)));
        assertThat(mark().framePieces()).isEqualTo(4);

        driver.visit(driver.token(0, 0).congestion(mark()));
        assertThat(mark().isPresent()).isFalse();
    }

    @Test
    void shouldSendOnlyTheMissingPieces() {
        driver.receive(longFrame(1));

        assertThat(driver.visit(driver.token(1, 0).retransmitRequests(1).congestion(congestion(1, 3, 0b10010))))
                .contains("pieces 1.1 1.4");
        assertThat(driver.requests()).isEmpty();
    }

    @Test
    void shouldLeaveOnTheTokenWhatExceedsAVisit() {
        driver.receive(longFrame(1));

        driver.visit(driver.token(1, 0).retransmitRequests(1).congestion(congestion(1, 3, Piece.ALL)));

        assertThat(driver.arrival().retransmitted()).isEqualTo(Totems.MAX_MESSAGES);
        assertThat(driver.visit(
                        driver.token(1, 0).retransmitRequests(driver.requests()).congestion(mark())))
                .contains("pieces 1.17 1.18 1.19");
    }

    @Test
    void shouldAskForTheRestOfTheFirstMissingFrameBeforeAllElse() {
        for (int index = 2; index < PIECES; index++) {
            driver.receive(Piece.of(longFrame(1), index));
        }
        for (int visit = 0; visit < MISS_COUNT; visit++) {
            driver.nowNs += MILLISECOND;
            driver.visit(driver.token(2, 0).retransmitRequests(2).congestion(congestion(1, 3, Piece.ALL)));
        }

        assertThat(driver.requests()).containsExactly(1, 2);
        assertThat(mark().missingPieces()).containsExactly(0b11, Piece.ALL);
    }

    @Test
    void shouldPutAFrameTogetherFromPiecesInAnyOrder() {
        final PartialFrames partials = new PartialFrames(new SortQueue(0), 0);
        final RegularMessage frame = longFrame(1);
        for (int index = PIECES - 1; index > 0; index--) {
            assertThat(partials.add(Piece.of(frame, index))).isNull();
            assertThat(partials.add(Piece.of(frame, index))).as("a duplicate").isNull();
        }
        assertThat(partials.add(Piece.of(frame.withPayload(new byte[5]), 0)))
                .as("of another length")
                .isNull();

        assertThat(partials.add(Piece.of(frame, 0))).usingRecursiveComparison().isEqualTo(frame);
    }

    @Test
    void shouldKeepThePiecesOfTheEarliestFramesOnly() {
        final PartialFrames partials = new PartialFrames(new SortQueue(0), 0);
        for (int seq = PartialFrames.FRAMES_MAX + 1; seq > 0; seq--) {
            partials.add(Piece.of(longFrame(seq), 0));
        }

        assertThat(partials.missingOf(1)).isNotEqualTo(Piece.ALL);
        assertThat(partials.missingOf(PartialFrames.FRAMES_MAX + 1)).isEqualTo(Piece.ALL);
    }

    @Test
    void shouldSpeakOfCongestionOnlyIfPiecesArrive() {
        for (int seq = 2; seq <= 6; seq++) {
            driver.receive(seq);
            missFrames(seq, 1, Congestion.NONE);
        }
        assertThat(driver.visit(driver.token(1, 0))).doesNotContain("congested");

        driver.receive(Piece.of(longFrame(1), 0));

        assertThat(driver.visit(driver.token(1, 0))).contains("congested");
        assertThat(mark().repairs()).isOne();
    }
}
