/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import static io.totemic.quorum.Tables.MS;
import static io.totemic.quorum.Tables.ms;
import static io.totemic.quorum.Tables.nodes;
import static io.totemic.quorum.Tables.rule;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.Pulse;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 has ring 8 of five nodes, and counts echoes at 1000 ms. An echo is written node:stamp:term:since ring. */
class EchoesTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                           | needs    | echoes                                      | lease until
            one echo is no majority          | majority | 2:500:1000:8                                | -
            nine tenths, from the stamp      | majority | 2:500:1000:8 3:400:1000:4                   | 1300
            the longest promises count       | majority | 2:500:1000:8 3:400:1000:8 4:900:1000:8      | 1400
            an old echo shortens nothing     | majority | 2:500:1000:8 3:500:1000:8 3:1:1000:8        | 1400
            a refusal does not count         | majority | 2:500:1000:8 3:500:0:8                      | -
            nor does a node that was away    | majority | 2:500:1000:8 3:500:1000:12                  | -
            nor does a stamp from the future | majority | 2:500:1000:8 3:1001:1000:8                  | -
            three are too few for all        | all      | 2:5:1000:8 3:5:1000:8 4:5:1000:8            | -
            and the shortest of all counts   | all      | 2:9:1000:8 3:8:1000:8 4:7:1000:8 5:6:1000:8 | 906
            """)
    void shouldLastWhileEnoughPromisesDo(
            final String name, final String needs, final String given, final String until) {
        final NodeSet all = nodes("12345");
        final PrimaryRing ring = new PrimaryRing(new RingId(NodeId.of(1), 8), all, rule(all), needs.equals("majority"));
        final Echoes echoes = new Echoes();

        for (final String echo : given.split(" ")) {
            final long[] parts =
                    Arrays.stream(echo.split(":")).mapToLong(Long::parseLong).toArray();
            echoes.onEcho(
                    NodeId.of(parts[0]), new Pulse.Echo(1, parts[1] * MS, parts[2] * MS, parts[3]), ring, 1000 * MS);
        }

        assertThat(ms(echoes.leaseUntilNs(NodeId.of(1), ring))).isEqualTo(until);
    }
}
