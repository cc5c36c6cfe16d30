/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import static io.totemic.totem.core.Totems.MILLISECOND;
import static io.totemic.totem.core.Totems.frame;
import static io.totemic.totem.core.TrackerDriver.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.message.Piece;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetransmitRequestsTest {

    private static final int MISS_COUNT = 3;
    private static final int[] NONE = {};

    private final SortQueue queue = new SortQueue(0);
    private RetransmitRequests requests = requestsFor(queue);
    private long nowNs;

    /** A request is repeated only after the number of visits and the time have passed again. */
    @Test
    void shouldNotAskAgainBeforeTheCountAndAMillisecond() {
        queue.put(frame(OLD, 1, 2));
        visitsUntilAsked(1);

        for (int visit = 0; visit < 20; visit++) {
            nowNs += 40_000;
            assertThat(visit(NONE, 2)).isEmpty();
        }
        nowNs += 200_000;
        assertThat(visit(NONE, 2)).containsExactly(1);
        for (int visit = 0; visit < MISS_COUNT - 1; visit++) {
            nowNs += MILLISECOND;
            assertThat(visit(NONE, 2)).isEmpty();
        }
        nowNs += MILLISECOND;
        assertThat(visit(NONE, 2)).containsExactly(1);
    }

    @Test
    void shouldAskAgainAtTheNextVisitOfASlowTokenOnlyUnderCongestion() {
        queue.put(frame(OLD, 1, 2));
        for (int visit = 0; visit < MISS_COUNT - 1; visit++) {
            assertThat(asksAfter(RetransmitRequests.LOST_ANSWER_NS, true)).isFalse();
        }
        assertThat(asksAfter(RetransmitRequests.LOST_ANSWER_NS, true)).isTrue();

        assertThat(asksAfter(RetransmitRequests.LOST_ANSWER_NS, true)).isTrue();
        assertThat(asksAfter(RetransmitRequests.LOST_ANSWER_NS - 1, true)).isFalse();
        assertThat(asksAfter(RetransmitRequests.LOST_ANSWER_NS, false)).isFalse();
    }

    private boolean asksAfter(final long rotationNs, final boolean isCongested) {
        nowNs += rotationNs;
        final RequestList list = new RequestList();
        requests.add(list, 2, isCongested, nowNs);
        return list.size() > 0;
    }

    @Test
    void shouldNotDoubleARequestThatStands() {
        queue.put(frame(OLD, 1, 3));
        for (int visit = 0; visit < MISS_COUNT; visit++) {
            nowNs += MILLISECOND;
            visit(new int[] {9, 1}, 3);
        }

        nowNs += MILLISECOND;
        assertThat(visit(new int[] {9, 1}, 3)).startsWith(9, 1).doesNotHaveDuplicates();
    }

    @Test
    void shouldPutNoMoreThanThirtyOnAToken() {
        int[] asked = {900, 901};
        for (int visit = 0; visit < MISS_COUNT; visit++) {
            nowNs += MILLISECOND;
            asked = visit(new int[] {900, 901}, 500);
        }

        assertThat(asked).hasSize(30).startsWith(900, 901, 1, 2).endsWith(28);
    }

    /** Otherwise a node that has missed many frames would get only thirty for each such wait. */
    @Test
    void shouldAskForTheNextHolesAtTheVisitAtWhichTheFirstAreFilled() {
        for (int visit = 1; visit < MISS_COUNT; visit++) {
            visit(NONE, 500);
            nowNs += MILLISECOND;
        }
        for (int first = 1; first < 150; first += 30) {
            assertThat(visit(NONE, 500)).hasSize(30).startsWith(first);
            IntStream.range(first, first + 30).forEach(seq -> queue.put(frame(OLD, 1, seq)));
        }
    }

    /** Visits are counted for each missing frame: one that arrives does not affect the others. */
    @Test
    void shouldCountEachHoleByItself() {
        queue.put(frame(OLD, 1, 2));
        visit(NONE, 2);
        nowNs += MILLISECOND;
        queue.put(frame(OLD, 1, 5));
        visit(NONE, 5);
        nowNs += MILLISECOND;
        queue.put(frame(OLD, 1, 3));

        assertThat(visit(NONE, 5)).containsExactly(1);
        nowNs += MILLISECOND;
        assertThat(visit(NONE, 5)).containsExactly(4);
    }

    @Test
    void shouldAskAcrossTheWrap() {
        final SortQueue wrapping = new SortQueue(-3);
        requests = requestsFor(wrapping);
        for (int visit = 0; visit < MISS_COUNT - 1; visit++) {
            nowNs += MILLISECOND;
            visit(NONE, 1);
        }

        nowNs += MILLISECOND;
        assertThat(visit(NONE, 1)).containsExactly(-2, -1, 0, 1);
    }

    @Test
    void shouldAskForNothingBeyondTheQueue() {
        for (int seq = 1; seq <= SortQueue.CAPACITY; seq++) {
            queue.put(frame(OLD, 1, seq));
        }

        for (int visit = 0; visit <= MISS_COUNT; visit++) {
            nowNs += MILLISECOND;
            assertThat(visit(NONE, SortQueue.CAPACITY + 10)).isEmpty();
        }
    }

    private void visitsUntilAsked(final int... expected) {
        final int[] none = IntStream.empty().toArray();
        for (int visit = 1; visit < MISS_COUNT; visit++) {
            assertThat(visit(none, queue.highSeq())).isEmpty();
            nowNs += MILLISECOND;
        }
        assertThat(visit(none, queue.highSeq())).containsExactly(expected);
    }

    private static RetransmitRequests requestsFor(final SortQueue frames) {
        return new RetransmitRequests(MISS_COUNT, frames, new PartialFrames(frames, frames.aru()));
    }

    private int[] visit(final int[] standing, final int tokenSeq) {
        final RequestList list = new RequestList();
        for (final int seq : standing) {
            list.addLast(seq, Piece.ALL);
        }
        requests.add(list, tokenSeq, false, nowNs);
        return list.seqs();
    }
}
