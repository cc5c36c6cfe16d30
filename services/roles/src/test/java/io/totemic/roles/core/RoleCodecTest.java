/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RoleCodecTest {

    private static final List<NodeId> TWO = List.of(NodeId.of(2));

    /** Later builds must read these bytes. */
    private static final Map<String, RoleMessage> SPELLINGS = Map.of(
            "01 01 02 01 00000007 00000001 00000001 61",
            new RoleMessage.Offer(Set.of("a"), 1, 2, true, 7),
            "02 01 00 00000001 00000002 c3a4",
            new RoleMessage.Condition(true, false, Set.of("ä"), false),
            "03 0000000000000004 0000000000000005 01 00000000 00000001 00000001 61 03 00000001 00000001 00000002",
            new RoleMessage.Orders(
                    new Place(4, 5),
                    true,
                    List.of(),
                    Map.of(new Seat("a", 3), new Order(TWO, Optional.of(NodeId.of(1))))));

    private static byte[] bytesOf(final String spelling) {
        return HexFormat.of().parseHex(spelling.replace(" ", ""));
    }

    @Test
    void shouldKeepItsSpellingAndIgnoreLaterFields() {
        SPELLINGS.forEach((spelling, message) -> {
            assertThat(RoleCodec.encode(message)).isEqualTo(bytesOf(spelling));
            assertThat(RoleCodec.decode(bytesOf(spelling))).contains(message);
            // The first byte after a condition says whether its node is unproven.
            assertThat(RoleCodec.decode(bytesOf(spelling + "00 ff"))).contains(message);
        });
        final RoleMessage unproven = new RoleMessage.Condition(false, false, Set.of(), true);
        assertThat(RoleCodec.encode(unproven)).isEqualTo(bytesOf("02 00 00 00000000 01"));
        assertThat(RoleCodec.decode(bytesOf("02 00 00 00000000 01 ff"))).contains(unproven);
        assertThat(new Seat("a#1", 12).key()).isEqualTo("a#1#12");
        assertThat(Seat.ofKey("a#1#12")).contains(new Seat("a#1", 12));
        assertThat(Seat.ofKey(Queues.PRESENCE)).isEmpty();
    }

    @Test
    void shouldDropWhatIsCutOffAndSurviveAnyWrongByte() {
        for (final String spelling : SPELLINGS.keySet()) {
            for (int at = 0; at < bytesOf(spelling).length; at++) {
                final byte[] bytes = bytesOf(spelling);
                assertThat(RoleCodec.decode(Arrays.copyOf(bytes, at))).isEmpty();
                for (int value = 0; value < 256; value++) {
                    bytes[at] = (byte) value;
                    RoleCodec.decode(bytes)
                            .ifPresent(read -> assertThat(RoleCodec.decode(RoleCodec.encode(read)))
                                    .contains(read));
                }
            }
        }
    }
}
