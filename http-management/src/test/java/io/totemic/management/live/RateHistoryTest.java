/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.calls.Outcome;
import io.totemic.journal.JournalProbe;
import io.totemic.journal.NodeJournal;
import io.totemic.journal.ServiceMeter;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SteadyClock;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.RegularMessage;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class RateHistoryTest {

    private static final RingId RING = new RingId(NodeId.of(1), 4);
    private static final long SECOND_NS = 1_000_000_000;

    private final NodeJournal journal = new NodeJournal();
    private final JournalProbe probe = new JournalProbe(journal, NodeId.of(1));
    private final RateHistory history = new RateHistory(journal);

    @Test
    void shouldMeasureWhatHappensWithinASecond() {
        history.measure(1_000, 0);
        assertThat(history.latest()).isNull();

        for (int i = 0; i < 6; i++) {
            probe.delivered(new RegularMessage(
                    NodeId.of(1), i, 0, RING, false, false, new byte[] {0, 0, 0, 0, 0, 0, 2, 0, 0, 0}));
        }
        probe.tokenAccepted(
                OrfToken.draft(NodeId.of(1), RING).backlogMessages(9).build());
        history.measure(3_000, 2 * SECOND_NS);

        assertThat(history.latest())
                .isEqualTo(new RateSample(3_000, 0, null, null, null, null, 0, 6, 30, 9, ServiceSample.NONE));
    }

    @Test
    void shouldForgetWhatIsOld() {
        for (int second = 0; second <= 700; second++) {
            history.measure(1_000L * second, SECOND_NS * second);
        }

        assertThat(history.samples()).hasSize(600);
        assertThat(history.samples().get(0).atMs()).isEqualTo(101_000);
        assertThat(history.latest().atMs()).isEqualTo(700_000);
    }

    @Test
    void shouldMoveItsSamplesWhenTheClockIsSet() {
        final AtomicLong wallMs = new AtomicLong();
        final RateHistory stepped = new RateHistory(journal, new SteadyClock(wallMs::get, () -> 0));
        stepped.measure(1_000, 0);
        stepped.measure(2_000, SECOND_NS);
        wallMs.set(60_000);

        assertThat(stepped.samples()).containsExactly(stepped.latest());
        assertThat(stepped.latest().atMs()).isEqualTo(62_000);
    }

    @Test
    void shouldShowTheServiceWithoutTheWaitsOfHeartbeats() {
        final ServiceMeter service = journal.host().service();
        history.measure(1_000, 0);
        service.onCall("get", Outcome.DONE, 2_000_000, false);
        service.onCall("heartbeat", Outcome.UNAVAILABLE, 1_000_000_000, true);
        service.onRefused(401);
        service.onRefused(421);
        service.onHandshake(ServiceMeter.Handshake.OVERDUE, 0);
        history.measure(2_000, 1_000_000_000);

        assertThat(history.latest().service())
                .isEqualTo(new ServiceSample(
                        2,
                        1,
                        1,
                        Map.of("done", 1L, "unavailable", 1L),
                        1,
                        1,
                        1_750L,
                        1_995L,
                        Map.of(),
                        null,
                        null,
                        0,
                        1,
                        null,
                        null));
    }

    @Test
    void shouldKeepASingleRefusalInASampleThatIsLate() {
        history.measure(1_000, 0);
        journal.host().service().onCall("put", Outcome.REFUSED, 1, false);
        history.measure(6_000, 5 * SECOND_NS);

        assertThat(history.latest().service().outcomes()).isEqualTo(Map.of("refused", 1L));
        assertThat(history.latest().service().refusals()).isEqualTo(1);
    }
}
