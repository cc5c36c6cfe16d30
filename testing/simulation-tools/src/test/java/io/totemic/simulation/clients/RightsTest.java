/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.LockCall;
import io.totemic.clientprotocol.MapCall;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.gateway.Gateway;
import io.totemic.gateway.Rights;
import io.totemic.keeper.Keeper;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** What the rights of a token mean for the states of keepers, and for the leases of a session. */
@Tag("full")
@Tag("virtual")
final class RightsTest {
    private static final Duration A_WHILE = Duration.ofSeconds(15);
    private static final Call.Access OWN = new Call.Access(true, "shop/");
    private static final Rights SHOP = new Rights("shop", List.of(OWN, new Call.Access(false, "shared/")), 2);

    private SimulatedCluster cluster;
    private Gateway gateway;

    private void start(final SimulatedCluster given) {
        cluster = given.start().awaitOneRing();
        final List<Keeper> keepers = cluster.all().asList().stream()
                .map(node -> Keeper.start(cluster.totemic(node.value())))
                .toList();
        gateway = new Gateway(cluster.totemic(1), Optional.of(keepers.get(0)::keep));
        cluster.runFor(A_WHILE);
    }

    private List<Answer> call(final Rights rights, final Call... calls) {
        return cluster.await(gateway.call(List.of(calls), rights), A_WHILE);
    }

    private String session() {
        return ((Answer.SessionOpened) call(SHOP, new SessionCall.OpenSession(null, null, null))
                        .get(0))
                .session();
    }

    private static Call create(final String map) {
        return new MapCall.Count(map, true, null, null);
    }

    private static String codeOf(final Answer answer) {
        return answer instanceof Answer.NotDone notDone ? notDone.code() : "done";
    }

    @SimulatedTest(seeds = 1)
    void shouldCreateOnlyWhatItMayWriteAndNoMoreThanItsQuota(final SimulatedCluster given) {
        start(given);
        call(Rights.ALL, create("of others"));

        assertThat(call(
                        SHOP,
                        create("shared/a"),
                        create("shop/a"),
                        create("shop/b"),
                        create("shop/c"),
                        create("shop/a")))
                .map(RightsTest::codeOf)
                .containsExactly("NO_SUCH_STATE", "done", "done", "TOO_MANY_STATES", "done");
        final Call stand = new LockCall.Acquire(session(), 1, null, "shop/chief", false, null, 0L);
        assertThat(call(SHOP, stand)).map(RightsTest::codeOf).containsExactly("TOO_MANY_STATES");

        call(SHOP, new MapCall.Destroy("shop/a", null));
        cluster.runFor(Duration.ofSeconds(1));
        assertThat(call(SHOP, stand, create("shop/c")))
                .map(RightsTest::codeOf)
                .containsExactly("done", "TOO_MANY_STATES");
    }

    @SimulatedTest(seeds = 1)
    void shouldTellOfAStateThatAPrefixWouldHideOnlyThoseWhoMayReadIt(final SimulatedCluster given) {
        start(given);
        call(Rights.ALL, create("prices"));
        final Call hiding = new SessionCall.CheckName(StateName.parse("map/shop/prices"), "prices");
        final Call ofOtherKind = new SessionCall.CheckName(StateName.parse("queue/shop/prices"), "prices");

        assertThat(call(Rights.ALL, hiding, ofOtherKind))
                .map(RightsTest::codeOf)
                .containsExactly("PREFIX_HIDES_STATE", "done");
        assertThat(call(SHOP, hiding)).map(RightsTest::codeOf).containsExactly("done");
        assertThat(call(SHOP, new SessionCall.CheckStates(List.of(StateName.parse("map/prices")))))
                .isEqualTo(call(SHOP, new SessionCall.CheckStates(List.of(StateName.parse("map/absent")))));

        call(SHOP, create("shop/prices"));
        assertThat(call(Rights.ALL, hiding)).map(RightsTest::codeOf).containsExactly("done");
    }

    @SimulatedTest(seeds = 1)
    void shouldOutwaitTheLeaseOfASessionThatHasLostARight(final SimulatedCluster given) {
        start(given);
        final String session = session();
        call(SHOP, new LockCall.Acquire(session, 1, "shop/a", null, false, null, 5_000L));
        final Rights withoutUnused = new Rights("shop", List.of(OWN), 2);
        final Answer.Status status = (Answer.Status)
                call(withoutUnused, new SessionCall.Heartbeat(session, 0, null)).get(0);
        assertThat(status.locks().get(0).leaseMs()).isPositive();

        final Rights withoutUsed = new Rights("shop", List.of(new Call.Access(false, "shop/")), 2);
        for (final Rights overtaken : List.of(withoutUsed, SHOP, withoutUsed)) {
            assertThat(call(overtaken, new SessionCall.Heartbeat(session, 0, null)))
                    .hasOnlyElementsOfType(Answer.Status.class);
            cluster.runFor(Duration.ofSeconds(3));
        }
        assertThat(call(withoutUsed, new SessionCall.Heartbeat(session, 0, null)))
                .containsExactly(Answer.SessionEnded.HERE);
        assertThat(call(SHOP, new SessionCall.Heartbeat(session, 0, null))).containsExactly(Answer.SessionEnded.HERE);

        final Call next = new LockCall.Acquire(session(), 1, "shop/a", null, false, null, 5_000L);
        assertThat(((Answer.Lock) call(SHOP, next).get(0)).state()).isEqualTo(Answer.LockState.WAITING);
        assertThat(((Answer.Lock) call(SHOP, next).get(0)).state()).isEqualTo(Answer.LockState.GRANTED);
    }
}
