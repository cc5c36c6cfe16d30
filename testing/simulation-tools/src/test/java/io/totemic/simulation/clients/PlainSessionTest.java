/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Edit;
import io.totemic.clientprotocol.LockCall;
import io.totemic.clientprotocol.MapCall;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.gateway.Gateway;
import io.totemic.gateway.Rights;
import io.totemic.keeper.Keeper;
import io.totemic.lock.LockTable;
import io.totemic.map.EncodedKey;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A session that a script opens without a timeout lives on one node. The histories have no such clients. */
final class PlainSessionTest {

    private static final Duration A_WHILE = Duration.ofSeconds(20);

    private SimulatedCluster cluster;
    private Gateway gateway;

    private String startWithSession(final SimulatedCluster given) {
        cluster = given.keepOn(2, 3).start().awaitOneRing();
        gateway = new Gateway(cluster.totemic(1), Optional.of(Keeper.start(cluster.totemic(1))::keep));
        cluster.runFor(A_WHILE);
        return ((Answer.SessionOpened) call(new SessionCall.OpenSession(null, null, null))).session();
    }

    private Answer call(final Call call) {
        return cluster.await(gateway.call(List.of(call), Rights.ALL), A_WHILE).get(0);
    }

    @SimulatedTest(seeds = 1)
    void shouldKeepItsLockUntilItsLeaseEndsAlthoughItsNodeIsKnownToBeDead(final SimulatedCluster given) {
        final String session = startWithSession(given);
        final Duration asked = cluster.now();
        final var lock = (Answer.Lock) call(new LockCall.Acquire(session, 1, "stock", null, false, null, 1_000L));
        assertThat(lock.leaseMs()).isGreaterThan(500);
        final CompletionStage<?> next = cluster.client(2).totemic().acquire("stock", LockTable.Mode.EXCLUSIVE, null);
        cluster.runFor(Duration.ofMillis(100));

        cluster.kill(1).await(next, A_WHILE);

        assertThat(cluster.now().minus(asked)).isGreaterThan(Duration.ofMillis(lock.leaseMs()));
    }

    @SimulatedTest(seeds = 1)
    void shouldTakeItsEphemeralEntriesWithIt(final SimulatedCluster given) {
        final String session = startWithSession(given);
        final var seen = cluster.client(2).totemic().map("up", String.class, String.class);
        final Bytes text = Bytes.of(new byte[] {'a'});
        final Edit edit = new Edit(EncodedKey.exactly(text), Change.Action.PUT, text, null, null, null, true);
        assertThat(call(new MapCall.Write(
                        "up", true, null, session, List.of(edit), false, false, null, null, null, null, null, null)))
                .isInstanceOf(Answer.Written.class);
        assertThat(cluster.await(seen.read(), A_WHILE).size()).isOne();

        call(new SessionCall.CloseSession(session, null));
        cluster.runFor(Duration.ofSeconds(1));

        assertThat(cluster.await(seen.read(), A_WHILE).size()).isZero();
    }
}
