/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.Window;
import org.junit.jupiter.api.Test;

final class SubscriptionTest {
    /** Regression: a member that had not acknowledged its last small event was evicted by a burst a minute later. */
    @Test
    void shouldNotCountIdleTimeAsAStall() {
        final Subscription subscription = new Subscription(Window.EVENT_BYTES);
        final MemberEvent event = new MemberEvent.FlowControl("group");
        subscription.offer(event, 0);
        subscription.offer(event, 100);
        subscription.offer(event, 105);
        assertThat(subscription.stalledNs(107)).isEqualTo(7);
    }
}
