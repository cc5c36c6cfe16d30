/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.silence.core;

import static io.totemic.quorum.Tables.MS;
import static io.totemic.quorum.Tables.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.Pulse;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 begins to ask node 2 at 0 ms, with a term of 900 ms. */
class SuspicionsTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                                    | event        | event at | look at | late  | silent
            nothing is missing yet                    | nothing      | 0        | 399     | false | false
            late after four ninths of the term        | nothing      | 0        | 400     | true  | false
            silent after the term                     | nothing      | 0        | 900     | true  | true
            an answer begins the term again           | answer       | 800      | 1199    | false | false
            a question is no answer                   | question     | 800      | 900     | true  | true
            nor is the answer of another process      | other answer | 800      | 900     | true  | true
            time in which this node stood is deducted | own pause    | 1000     | 1099    | false | false
            a process that has ended is not missed    | end          | 100      | 2000    | false | false
            """)
    void shouldSuspectANodeWhoseAnswersAreMissing(
            final String name,
            final String event,
            final long atMs,
            final long lookMs,
            final boolean isLate,
            final boolean isSilent) {
        final Suspicions suspicions = new Suspicions(NodeId.of(1));
        suspicions.configure(900 * MS);
        suspicions.onInstalled(
                new RegularConfiguration(new RingId(NodeId.of(1), 4), nodes("12"), nodes("2"), Level.CURRENT),
                NodeId::value,
                0);

        switch (event) {
            case "answer", "question" -> suspicions.onPulse(pulseOf(2), event.equals("answer"), true, atMs * MS);
            case "other answer" -> suspicions.onPulse(pulseOf(22), true, true, atMs * MS);
            case "own pause" -> suspicions.onOwnPause(700 * MS, atMs * MS);
            case "end" -> suspicions.onEnded(2);
            default -> {}
        }

        final Pulse.Suspects suspects = suspicions.suspects(lookMs * MS);
        assertThat(List.of(!suspects.late().isEmpty(), !suspects.silent().isEmpty()))
                .containsExactly(isLate, isSilent);
    }

    private static Pulse pulseOf(final long life) {
        return new Pulse(NodeId.of(2), life, 0, new Pulse.Echo(1, 0, 0, 0), Pulse.Suspects.NONE, List.of());
    }
}
