/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import static io.totemic.totem.core.Totems.MAX_PAYLOAD;
import static io.totemic.totem.core.Totems.VISIT_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The settings of ordering change while the ring turns. */
class ChangedSettingsTest {

    private static final long MS = Totems.MILLISECOND;

    private static TotemSettings next(final long tokenMs, final int windowSize, final int maxMessages) {
        return new TotemSettings(
                Totems.node(2),
                new TokenTimers(tokenMs * MS, tokenMs * MS * 3 / 4, tokenMs * MS / 4, 0, tokenMs * MS / 5, 200 * MS),
                new FlowLimits(windowSize, maxMessages, 0, MAX_PAYLOAD, VISIT_BYTES),
                new LossLimits(Totems.MISS_COUNT, Totems.FAIL_RECV, 0, false),
                0,
                false);
    }

    @Test
    void shouldKeepTheDeadlinesOfTheRotationUnderWay() {
        final HolderDriver driver = HolderDriver.installed(2);
        driver.visit(driver.token(0));
        driver.holder.onSettings(next(100, Totems.WINDOW, Totems.MAX_MESSAGES));

        assertThat(driver.after(Totems.TOKEN_NS - 1)).noneMatch(step -> step.startsWith("token lost"));
        assertThat(driver.after(1)).contains("token lost on " + HolderDriver.RING);
    }

    @Test
    void shouldUseTheNewTimersFromTheNextTokenOn() {
        final HolderDriver driver = HolderDriver.installed(2);
        driver.visit(driver.token(0));
        driver.holder.onSettings(next(100, Totems.WINDOW, Totems.MAX_MESSAGES));
        driver.visit(driver.token(0));

        assertThat(driver.holder.leaseTermNs()).isEqualTo(100 * MS);
        assertThat(driver.after(100 * MS)).contains("token lost on " + HolderDriver.RING);
    }

    @Test
    void shouldSendAsManyFramesAsTheNewLimitsAllow() {
        final HolderDriver driver = HolderDriver.installed(2);
        driver.submitFrames(60);
        driver.visit(driver.token(0));
        assertThat(driver.multicast()).hasSize(Totems.MAX_MESSAGES);

        driver.holder.onSettings(next(1_000, 100, 30));
        driver.visit(driver.token(Totems.MAX_MESSAGES));
        assertThat(driver.multicast()).hasSize(30);
    }

    @Test
    void shouldRequestMissingFramesAfterTheNewNumberOfVisits() {
        final SortQueue queue = new SortQueue(0);
        final RetransmitRequests requests = new RetransmitRequests(5, queue, new PartialFrames(queue, 0));
        final RequestList list = new RequestList();
        requests.limit(2);

        requests.add(list, 1, false, 0);
        assertThat(list.seqs()).isEmpty();
        requests.add(list, 1, false, TotemSettings.MISS_TIME_NS);
        assertThat(list.seqs()).containsExactly(1);
    }
}
