/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.lock.Candidate;
import io.totemic.lock.core.TableState;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.util.HexFormat;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The singletons of all releases exchange these bytes. */
final class SingleLockMachineTest {

    private static final HexFormat HEX = HexFormat.of();
    private static final String TOKEN = "0000000000000009" + "0000000000000004";
    private static final String HOLDER = "00000001" + "00000005" + "0000000000000002";
    private static final String WAITER = "00000003" + "00000007" + "0000000000000001";

    private final SingleLockMachine machine = new SingleLockMachine();
    private final TableState held = SingleLockMachine.STATES.decode(HEX.parseHex(TOKEN + HOLDER + WAITER));

    private String after(final String change, final int node, final int member) {
        final var decoded = SingleLockMachine.CHANGES.decode(HEX.parseHex(change));
        assertThat(HEX.formatHex(SingleLockMachine.CHANGES.encode(decoded))).isEqualTo(change);
        return bytesOf(machine.apply(held, decoded, new GroupMember(NodeId.of(node), member), new Place(9, 8))
                .state());
    }

    private static String bytesOf(final TableState state) {
        return HEX.formatHex(SingleLockMachine.STATES.encode(state));
    }

    @Test
    void shouldQueueReleaseAndIgnoreTheReleaseOfNoRequest() {
        assertThat(after("01" + "0000000000000003", 2, 6))
                .isEqualTo(TOKEN + HOLDER + WAITER + "00000002" + "00000006" + "0000000000000003");
        assertThat(after("02" + "0000000000000002", 1, 5)).isEqualTo("0000000000000009" + "0000000000000008" + WAITER);
        assertThat(after("02" + "0000000000000000", 1, 5)).isEqualTo(TOKEN + HOLDER + WAITER);
    }

    @Test
    void shouldRememberNothingThatItsBytesCannotSay() {
        final var stayed = new TreeSet<>(Set.of(new GroupMember(NodeId.of(3), 7)));

        final TableState left = machine.retain(held, stayed, new Place(10, 1));

        assertThat(bytesOf(left)).isEqualTo("000000000000000a" + "0000000000000001" + WAITER);
        assertThat(left.isGranted(Candidate.KEY)).isTrue();
    }
}
