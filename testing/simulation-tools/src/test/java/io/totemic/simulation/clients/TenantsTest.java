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
import io.totemic.clientprotocol.QueueCall;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.gateway.Gateway;
import io.totemic.gateway.Rights;
import io.totemic.keeper.Keeper;
import io.totemic.map.EncodedKey;
import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** One tenant takes all that it can get of what the clients of a keeper share, and another one is still served. */
final class TenantsTest {
    private static final Duration A_WHILE = Duration.ofSeconds(15);
    private static final Rights GREEDY = tenant("greedy");
    private static final Rights MODEST = tenant("modest");

    private final AtomicBoolean isCrowded = new AtomicBoolean();
    private SimulatedCluster cluster;
    private Gateway gateway;

    private static Rights tenant(final String name) {
        return new Rights(name, List.of(new Call.Access(true, name + "/")), Rights.ANY_STATES);
    }

    private void start(final SimulatedCluster given) {
        cluster = given.start().awaitOneRing();
        final List<Keeper> keepers = cluster.all().asList().stream()
                .map(node -> Keeper.start(cluster.totemic(node.value())))
                .toList();
        final AtomicLong secrets = new AtomicLong();
        gateway = new Gateway(
                cluster.totemic(1),
                Optional.of(keepers.get(0)::keep),
                () -> new UUID(secrets.incrementAndGet(), 1),
                isCrowded::get);
        cluster.runFor(A_WHILE);
    }

    private List<Answer> call(final Rights rights, final int count, final IntFunction<Call> calls) {
        return cluster.await(
                gateway.call(IntStream.range(0, count).mapToObj(calls).toList(), rights), A_WHILE);
    }

    private Answer call(final Rights rights, final Call call) {
        return call(rights, 1, any -> call).get(0);
    }

    private String session(final Rights rights) {
        return ((Answer.SessionOpened) call(rights, new SessionCall.OpenSession(null, null, null))).session();
    }

    private static long served(final List<Answer> answers) {
        return answers.stream()
                .filter(answer -> !(answer instanceof Answer.NotDone))
                .count();
    }

    /** How many of these calls are served, if each new session makes {@code inSession} until one is refused. */
    private long takeAll(final Rights rights, final int inSession, final BiFunction<String, Integer, Call> calls) {
        long all = 0;
        for (long last = inSession; last == inSession; all += last) {
            final String session = session(rights);
            last = served(call(rights, inSession, number -> calls.apply(session, number)));
        }
        return all;
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldKeepSessionsForOthersButNotWithoutBound(final SimulatedCluster given) {
        start(given);
        final IntFunction<Call> open = any -> new SessionCall.OpenSession(null, null, null);

        assertThat(served(call(GREEDY, 2_100, open))).isEqualTo(2_048);

        assertThat(served(call(MODEST, 300, open))).isEqualTo(227);
        assertThat(served(call(tenant("third"), 200, open))).isEqualTo(25);
        assertThat(served(call(tenant("fourth"), 200, open))).isEqualTo(3);
        assertThat(served(call(tenant("fifth"), 200, open))).isZero();
    }

    @SimulatedTest(seeds = 1)
    void shouldAdmitAFewOthersWhileOneHasAllConnections(final SimulatedCluster given) {
        start(given);
        final IntFunction<Call> open = any -> new SessionCall.OpenSession(null, null, null);
        call(GREEDY, 161, open);

        isCrowded.set(true);

        assertThat(served(call(GREEDY, 20, open))).isZero();
        assertThat(served(call(MODEST, 20, open))).isEqualTo(16);
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldKeepWatchesAndSlotsForOthers(final SimulatedCluster given) {
        start(given);
        final EncodedKey key = EncodedKey.exactly(Bytes.of(new byte[624]));
        for (final Rights each : List.of(GREEDY, MODEST)) {
            final String name = each.name() + "/a";
            call(each, new QueueCall.CountJobs(name, true, null, null, null));
            final long watches = takeAll(each, 256, (session, id) -> new MapCall.Watch(session, id, name, key, false));
            final long consumers = takeAll(
                    each, 1, (session, id) -> new QueueCall.Consume(name, true, null, session, id, 1_024, null, null));

            assertThat(List.of(watches, consumers))
                    .isEqualTo(each.equals(GREEDY) ? List.of(8_192L, 16L) : List.of(910L, 1L));
        }
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldKeepLocksForOthers(final SimulatedCluster given) {
        start(given);
        for (final Rights each : List.of(GREEDY, MODEST)) {
            final long locks = takeAll(
                    each,
                    1_024,
                    (session, id) -> new LockCall.Acquire(session, id, each.name() + "/" + id, null, false, null, 0L));

            assertThat(locks).isEqualTo(each.equals(GREEDY) ? 16_384 : 1_820);
        }
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldKeepMapsForOthersIfTheGreedyOneHasAQuota(final SimulatedCluster given) {
        // Room for the default lock table and 63 empty maps.
        given.openOnEach(node -> {
            NodeServices.of(node).budget().limitTo(4 << 20);
            return node;
        });
        start(given);
        for (final Rights each : List.of(new Rights(GREEDY.name(), GREEDY.grants(), 40), MODEST)) {
            final long maps = IntStream.range(0, 250)
                    .mapToObj(number -> call(each, new MapCall.Count(each.name() + "/" + number, true, null, null)))
                    .takeWhile(answer -> !(answer instanceof Answer.NotDone))
                    .count();

            assertThat(maps).isEqualTo(each.equals(MODEST) ? 23 : 40);
        }
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldAnswerOthersWhileOneHasTooManyCallsPending(final SimulatedCluster given) {
        start(given);
        call(MODEST, new MapCall.Count("modest/a", true, null, null));
        final var _ = gateway.call(Collections.nCopies(8_192, new MapCall.Count("greedy/a", true, null, null)), GREEDY);

        final var ofGreedy = gateway.call(List.of(new MapCall.Count("greedy/a", true, null, null)), GREEDY);
        final var ofModest = gateway.call(List.of(new MapCall.Count("modest/a", true, null, null)), MODEST);

        assertThat(served(cluster.await(ofGreedy, A_WHILE))).isZero();
        assertThat(served(cluster.await(ofModest, A_WHILE))).isOne();
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldShowASlowReaderOneMomentWhileOthersLeaveTheirScans(final SimulatedCluster given) {
        start(given);
        final int entries = 12;
        for (final Rights each : List.of(GREEDY, MODEST)) {
            IntStream.range(0, entries).forEach(key -> put(each, key, 300_000));
        }
        Answer.Entries page =
                (Answer.Entries) call(MODEST, new MapCall.Scan("modest/a", false, null, null, null, null, null, null));
        final Place moment = page.version();
        int pages = 1;

        for (; page.cursor() != null; pages++) {
            final int scans = pages == 1 ? 2_100 : 10;
            assertThat(served(call(
                            GREEDY,
                            scans,
                            any -> new MapCall.Scan("greedy/a", false, null, null, null, null, null, null))))
                    .isEqualTo(scans);
            put(MODEST, entries, 1);
            cluster.runFor(Duration.ofSeconds(4));
            final EncodedKey last = page.entries().get(0).key();
            page = (Answer.Entries)
                    call(MODEST, new MapCall.Scan("modest/a", false, null, null, page.cursor(), last, null, null));
            assertThat(page.version()).isEqualTo(moment);
        }

        assertThat(pages).isEqualTo(entries);
    }

    private void put(final Rights rights, final int key, final int bytes) {
        final Edit edit = new Edit(
                EncodedKey.exactly(Bytes.of(new byte[] {(byte) key})),
                null,
                Bytes.of(new byte[bytes]),
                null,
                null,
                null,
                false);
        assertThat(call(
                        rights,
                        new MapCall.Write(
                                rights.name() + "/a",
                                true,
                                null,
                                null,
                                List.of(edit),
                                false,
                                false,
                                null,
                                null,
                                null,
                                null,
                                null,
                                null)))
                .isInstanceOf(Answer.Written.class);
    }
}
