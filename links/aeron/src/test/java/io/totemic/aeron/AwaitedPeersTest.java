/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

final class AwaitedPeersTest {

    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);

    private final AwaitedPeers awaited = new AwaitedPeers(3);
    private final Set<Integer> connected = new HashSet<>();
    private final List<String> sent = new ArrayList<>();

    @Test
    void shouldSendTheLastWordOfEachKindWhenAPeerIsConnected() {
        keep(1, false, "join", 0);
        keep(1, false, "join again", 10);
        keep(1, true, "commit token", 20);
        keep(2, false, "join", 20);
        connected.add(1);

        send(30);
        send(31);

        assertThat(sent).containsExactly("1 join again", "1 commit token");
    }

    @Test
    void shouldNotSendWhatIsOutdated() {
        connected.addAll(List.of(0, 1));
        keep(0, false, "late", 0);
        keep(1, false, "replaced", 190);
        awaited.forget(1, false);
        awaited.forget(2, true);

        send(201);

        assertThat(sent).isEmpty();
    }

    @Test
    void shouldForgetConnectionsThatAreNoMore() {
        connected.add(0);
        keep(0, false, "join", 0);
        awaited.forgetAll();
        send(1);
        keep(0, false, "join of the next", 2);
        send(3);

        assertThat(sent).containsExactly("0 join of the next");
    }

    private void keep(final int peer, final boolean isToken, final String frame, final long atMs) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        awaited.keep(peer, isToken, buffer, 3, buffer.putStringWithoutLengthAscii(3, frame), atMs * MS);
    }

    private void send(final long atMs) {
        awaited.send(
                connected::contains,
                (peer, isToken, frame, length) -> sent.add(peer + " " + frame.getStringWithoutLengthAscii(0, length)),
                atMs * MS);
    }
}
