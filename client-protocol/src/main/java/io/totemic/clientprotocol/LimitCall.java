/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import io.totemic.annotation.InternalApi;
import io.totemic.replicated.StateLimits;
import io.totemic.topic.TopicStore;

/** A call about the limits that are stored with a map, a queue or a topic. */
@InternalApi
public sealed interface LimitCall extends Call.ToState {

    private static void check(final StateName state) {
        Limits.require(state != null && !state.isTable(), "state must be map/NAME, queue/NAME or topic/NAME");
    }

    /**
     * Changes the limits of a state. One that is 0 has its default, and one that is left out stays.
     *
     * @param lossless whether the call is refused if it would remove events at once
     */
    record SetLimits(
            StateName state,
            boolean create,
            Long timeoutMs,
            Long bytes,
            Integer events,
            Integer ageSeconds,
            Boolean lossless)
            implements LimitCall {
        public SetLimits {
            LimitCall.check(state);
            final StateLimits limits = StateLimits.of(bytes, events, ageSeconds, false);
            final var _ = state.kind().equals(TopicStore.KIND)
                    ? TopicStore.retentionOf(limits).bytes()
                    : limits.onlyBytes();
        }

        public SetLimits(final StateName state, final boolean create, final Long timeoutMs, final StateLimits limits) {
            this(
                    state,
                    create,
                    timeoutMs,
                    limits.bytes() == StateLimits.KEPT ? null : limits.bytes(),
                    limits.events() == StateLimits.KEPT ? null : limits.events(),
                    limits.ageSeconds() == StateLimits.KEPT ? null : limits.ageSeconds(),
                    limits.isLossless() ? true : null);
        }

        public StateLimits toLimits() {
            return StateLimits.of(bytes, events, ageSeconds, Boolean.TRUE.equals(lossless));
        }

        @Override
        public boolean mayChange() {
            return true;
        }
    }

    record GetLimits(StateName state, Long timeoutMs) implements LimitCall {
        public GetLimits {
            LimitCall.check(state);
        }

        @Override
        public boolean mayChange() {
            return false;
        }
    }
}
