/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.message.Pulse;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;

/** The bytes of {@link Terms}. */
final class TermsProperties {

    @Property(seed = "1")
    void shouldReadWhatWasWritten(
            @ForAll @LongRange(max = Pulse.TIME_MAX_NS) final long ns, @ForAll final byte[] votes) {
        final Terms terms = new Terms(
                ns, ns / 2, ns / 3, ns / 4, ns / 5, ns / 6, ns / 7, ns / 8, new Seniority(-ns, ns / 9), ns % 2 == 0);

        assertThat(Terms.of(terms.before(votes))).contains(terms);
        assertThat(Terms.votesOf(terms.before(votes))).isEqualTo(votes);
    }

    @Property(seed = "1")
    void shouldReadOnlyTimesFromAnyBytes(@ForAll final byte[] bytes) {
        assertThat(Terms.votesOf(bytes).length).isLessThanOrEqualTo(bytes.length);
        Terms.of(bytes)
                .ifPresent(terms -> assertThat(List.of(
                                terms.silenceNs(),
                                terms.patienceNs(),
                                terms.noticeNs(),
                                terms.forgottenNs(),
                                terms.takeoverNs()))
                        .allMatch(ns -> ns >= 0 && ns <= Pulse.TIME_MAX_NS));
    }
}
