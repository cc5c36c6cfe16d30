/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.notify.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.notify.core.NodeEvents.Event;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Scripts look for the texts of corosync-notifyd(8). */
final class ReporterTest {

    private static final long AT_MS = 1_767_838_620_000L;

    private final Reporter reporter = new Reporter(names(false));

    private static NodeNames names(final boolean isNumeric) {
        return new NodeNames(1, 0, Map.of(1L, "db1"), Map.of(1L, "10.0.0.1", 3L, "10.0.0.3"), isNumeric);
    }

    private static Event ring(final List<Long> joined, final List<Long> left) {
        return new Event(
                1, AT_MS, "ring", "1.2c", joined, left, "the token was lost", false, null, false, null, 0, null, 0, 0);
    }

    private static Event quorum(final boolean isQuorate) {
        return new Event(2, AT_MS, "quorum", null, null, null, null, isQuorate, "1 of 3", false, null, 0, null, 0, 0);
    }

    private static Event client(final boolean isConnected) {
        return new Event(
                3,
                AT_MS,
                "client",
                null,
                null,
                null,
                null,
                false,
                null,
                isConnected,
                "0x2f",
                4711,
                "crm\n$(reboot)",
                0,
                0);
    }

    private List<Report> on(final Event... events) {
        return reporter.on(new NodeEvents(7, 9, 0, List.of(events)));
    }

    @Test
    void shouldReportANodeThatLeftAndReturnedBetweenTwoQuestions() {
        assertThat(on(ring(List.of(3L), List.of(3L))))
                .extracting(Report::text)
                .containsExactly(
                        "10.0.0.3[3] ip:10.0.0.3 left",
                        "db1[1] link 0 to node 3 is now disconnected",
                        "10.0.0.3[3] ip:10.0.0.3 joined",
                        "db1[1] link 0 to node 3 is now operational");
    }

    @Test
    void shouldReportOnlyChangesOfQuorum() {
        assertThat(on(quorum(false))).isEmpty();
        assertThat(reporter.onQuorate(AT_MS, "3 of 3"))
                .extracting(Report::text)
                .containsExactly("db1[1] is now quorate");
        assertThat(on(quorum(true))).isEmpty();
        assertThat(on(quorum(false), quorum(true)))
                .extracting(Report::text)
                .containsExactly("db1[1] has lost quorum", "db1[1] is now quorate");
    }

    @Test
    void shouldReportProgramsWithoutTheirControlCharacters() {
        assertThat(on(client(true), client(false)))
                .extracting(Report::text)
                .containsExactly(
                        "db1[1] 0x2f.4711.crm?$(reboot) is now connected to corosync",
                        "db1[1] 0x2f.4711.crm?$(reboot) is now disconnected from corosync");
    }

    @Test
    void shouldGiveTheFactsToCommands() {
        assertThat(on(ring(List.of(), List.of(3L))).get(0).facts())
                .containsExactlyInAnyOrderEntriesOf(Map.of(
                        "TOTEMIC_EVENT", "node-left",
                        "TOTEMIC_TIME", "1767838620",
                        "TOTEMIC_TEXT", "10.0.0.3[3] ip:10.0.0.3 left",
                        "TOTEMIC_NODE_ID", "3",
                        "TOTEMIC_NODE_NAME", "10.0.0.3",
                        "TOTEMIC_NODE_ADDRESS", "10.0.0.3",
                        "TOTEMIC_RING_ID", "1.2c",
                        "TOTEMIC_REASON", "the token was lost"));
    }

    @Test
    void shouldUseAddressesIfNamesAreNotWanted() {
        assertThat(new Reporter(names(true)).onQuorate(AT_MS, ""))
                .extracting(Report::text)
                .containsExactly("10.0.0.1[1] is now quorate");
    }

    @Test
    void shouldSayHowManyEventsTheNodeHasForgotten() {
        final List<Report> reports = reporter.on(new NodeEvents(7, 2_000, 12, List.of(quorum(true))));

        assertThat(reports)
                .extracting(Report::text)
                .containsExactly("12 events were missed: the node no longer has them", "db1[1] is now quorate");
        assertThat(reports.get(0).facts()).containsEntry("TOTEMIC_EVENT", "events-missed");
    }

    @Test
    void shouldReportEachChangeOfAStandbyLinkOnce() {
        final Event down = new Event(1, AT_MS, "link", null, null, null, null, false, null, false, null, 0, null, 1, 3);

        assertThat(new Reporter(names(false)).on(new NodeEvents(1, 2, 0, List.of(down, down))))
                .singleElement()
                .asString()
                .contains("db1[1] link 1 to node 3 is now disconnected");
    }
}
