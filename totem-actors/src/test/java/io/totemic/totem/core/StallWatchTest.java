/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.OrfToken;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times are in ms. The ring is synchronised at 0. */
class StallWatchTest {

    private static final long MS = 1_000_000L;
    private static final long REPAIR_VISITS = 1;
    private static final RingId RING = new RingId(NodeId.of(1), 4);

    /** A token is written time:seq:aru of the ring:aru of this node:time for which it will be held. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                      | tokens                           | look at | stalled since | missing since
            a busy ring moves           | 10:5:3:5:0 40:9:5:9:0            | 89      | -             | -
            its token is overdue        | 10:5:5:5:0                       | 60      | 10            | -
            a held token is not         | 10:5:5:5:500                     | 559     | -             | -
            until its hold is over      | 10:5:5:5:500                     | 560     | 510           | -
            another node misses a frame | 10:5:3:5:0 90:7:3:7:0            | 90      | 10            | -
            this node misses a frame    | 10:5:3:3:0 90:7:3:3:0            | 90      | 10            | 10
            also if the token is held   | 10:5:3:3:0 20:5:3:3:500          | 90      | 10            | 10
            also if the token is late   | 10:5:3:3:0 90:7:3:3:0            | 220     | 10            | 10
            not if it was lost at once  | 10:5:3:3:0                       | 220     | 10            | -
            the frame arrives           | 10:5:3:3:0 90:7:3:3:0 95:7:7:7:0 | 96      | -             | -
            """)
    void shouldTellSinceWhenTheRingHasStoodStill(
            final String name, final String tokens, final long lookMs, final String stalled, final String missing) {
        final StallWatch watch = new StallWatch();
        watch.onRing(RING, 0);
        watch.onSynchronised();

        for (final String token : tokens.split(" ")) {
            final int[] parts =
                    Arrays.stream(token.split(":")).mapToInt(Integer::parseInt).toArray();
            final OrfToken arrived = OrfToken.draft(NodeId.of(2), RING)
                    .seq(parts[1])
                    .aru(parts[2], 0)
                    .build();
            watch.onToken(
                    new TokenArrival(arrived, new int[0], 0, parts[3], 0, false),
                    REPAIR_VISITS,
                    ((long) parts[0] + parts[4]) * MS,
                    parts[0] * MS);
        }

        final StallWatch.Report report = watch.poll(lookMs * MS);
        assertThat(List.of(ms(report.sinceNs()), ms(report.missingSinceNs()))).containsExactly(stalled, missing);
        assertThat(watch.poll(lookMs * MS)).isNull();
    }

    @Test
    void shouldReportProgressOnlyOnceTheRingIsSynchronised() {
        final StallWatch watch = new StallWatch();
        watch.onRing(RING, 0);
        watch.onToken(
                new TokenArrival(
                        OrfToken.draft(NodeId.of(2), RING).seq(1).aru(1, 0).build(), new int[0], 0, 1, 0, false),
                0,
                MS,
                MS);
        assertThat(watch.poll(MS)).isNull();

        watch.onSynchronised();

        assertThat(watch.poll(MS)).isEqualTo(new StallWatch.Report(RING, Deadlines.NONE, Deadlines.NONE, 1));
    }

    /** With the default of five visits, the three requests go out on the visits 6, 11 and 16. */
    @Test
    void shouldReportAMissingMessageOnlyAfterThreeRequestsForIt() {
        final StallWatch watch = new StallWatch();
        watch.onRing(RING, 0);
        for (int visit = 1; visit <= 16; visit++) {
            assertThat(visitSlowly(watch, visit, 3)).isNull();
        }

        assertThat(visitSlowly(watch, 17, 3).missingSinceNs()).isEqualTo(250 * MS);

        assertThat(visitSlowly(watch, 18, 4).missingSinceNs()).isEqualTo(Deadlines.NONE);
        assertThat(visitSlowly(watch, 19, 4))
                .as("the next message has its own count")
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({"5, 30, 16", "10, 30, 29", "5, 1, 6"})
    void shouldCountOnAHeldTokenOnlyForTheFirstRequest(final int missCount, final int unchanged, final long visits) {
        assertThat(new LossLimits(missCount, 2500, unchanged, false).repairVisits())
                .isEqualTo(visits);
    }

    private static StallWatch.Report visitSlowly(final StallWatch watch, final int visit, final int aru) {
        final long nowNs = visit * 250L * MS;
        final OrfToken token =
                OrfToken.draft(NodeId.of(2), RING).seq(5).aru(aru, 0).build();
        final long repairVisits = new LossLimits(5, 2500, 30, false).repairVisits();
        watch.onToken(new TokenArrival(token, new int[0], 0, aru, 0, false), repairVisits, nowNs, nowNs);
        return watch.poll(nowNs);
    }

    private static String ms(final long ns) {
        return ns == Deadlines.NONE ? "-" : Long.toString(ns / MS);
    }
}
