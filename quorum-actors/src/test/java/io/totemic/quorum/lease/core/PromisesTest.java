/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import static io.totemic.quorum.Tables.MS;
import static io.totemic.quorum.Tables.ms;
import static io.totemic.quorum.Tables.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.message.Pulse;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 is on a ring with nodes 2 and 3, and then on one without node 3. Times are in ms. */
class PromisesTest {

    private static final LeaseSettings OWN = new LeaseSettings(NodeId.of(1), 1000 * MS, 1200 * MS, 500 * MS, 0, 0, 0);

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                             | events                  | granted | gate opens | holders stopped
            no promise was made                | contribute              | -       | -          | -
            an echo binds for its term         | contribute ask          | 900     | 1000       | 2000
            no more than consensus is granted  | contribute ask-long     | 1200    | 1300       | 6100
            no promise before the contribution | ask                     | 0       | -          | -
            no promise to another process      | contribute ask-other    | 0       | -          | -
            a token binds for consensus        | contribute token        | -       | 1400       | 1700
            the longer notice of a peer counts | contribute notice token | -       | 1400       | 3200
            a node may refuse to be bound      | refuse-tokens token     | -       | -          | 1700
            no token binds before contributing | token                   | -       | -          | -
            no token binds on a watching ring  | contribute watch token  | -       | -          | 1900
            the end of the process frees       | contribute ask end      | 900     | -          | -
            so does hearsay of it              | contribute ask hearsay  | 900     | -          | -
            """)
    void shouldKeepWhatItHasPromised(
            final String name, final String events, final String granted, final String kept, final String stopped) {
        final Promises promises = new Promises();
        promises.onInstalled(nodes("23"), NodeId::value);
        String grant = "-";
        for (final String event : events.split(" ")) {
            switch (event) {
                case "contribute" -> promises.onContributed(4, true, 0);
                case "refuse-tokens" -> promises.onContributed(4, false, 0);
                case "ask" -> grant = ask(promises, 3, 900);
                case "ask-long" -> grant = ask(promises, 3, 5000);
                case "ask-other" -> grant = ask(promises, 33, 900);
                case "token" -> promises.onLastToken(200 * MS, OWN);
                case "notice" -> promises.onNotice(NodeId.of(3), 3000 * MS);
                case "watch" -> promises.onWatched(1900 * MS);
                default -> promises.onEnded(3, event.equals("hearsay"));
            }
        }

        promises.onInstalled(nodes("2"), NodeId::value);

        assertThat(List.of(grant, ms(promises.keptNs()), ms(promises.stoppedNs())))
                .containsExactly(granted, kept, stopped);
    }

    private static String ask(final Promises promises, final long life, final long termMs) {
        final Pulse.Question question = new Pulse.Question(4, termMs * MS, 1000 * MS);
        final Pulse pulse = new Pulse(NodeId.of(3), life, 0, question, Pulse.Suspects.NONE, List.of());
        return ms(promises.echo(pulse, question, OWN.consensusNs(), 100 * MS).termNs());
    }
}
