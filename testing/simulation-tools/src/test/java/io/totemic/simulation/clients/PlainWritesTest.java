/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.Answer;
import io.totemic.gateway.Gateway;
import io.totemic.map.Lifetime;
import io.totemic.map.Reason;
import io.totemic.map.SharedMap;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Calls as curl sends them. Apostrophes stand for quotation marks. */
final class PlainWritesTest {
    private static final Duration A_WHILE = Duration.ofSeconds(15);

    private SimulatedCluster cluster;
    private SharedMap<Integer, String> map;
    private Gateway gateway;

    private void start(final SimulatedCluster given) {
        cluster = given.start().awaitOneRing();
        map = cluster.coordinator(1).map("it", Integer.class, String.class);
        cluster.await(map.read(), A_WHILE);
        gateway = new Gateway(cluster.totemic(1), Optional.empty());
    }

    private Answer call(final String name, final String fields) throws IOException {
        final byte[] body = ("{'map':'it'," + fields + "}").replace('\'', '"').getBytes(UTF_8);
        return cluster.await(gateway.call(List.of(Gateway.CALLS.decodeCall(name, body))), A_WHILE)
                .get(0);
    }

    private static void assertRefused(final Answer answer, final String why) {
        assertThat(answer).isInstanceOfSatisfying(Answer.NotDone.class, refusal -> {
            assertThat(refusal.reason()).isEqualTo(Reason.REFUSED);
            assertThat(refusal.explanation()).contains(why);
        });
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldRefuseAWriteThatChangesOneKeyTwice(final SimulatedCluster given) throws IOException {
        start(given);
        final String create = "{'key':{'int':7},'value':'a','ifExists':false}";

        assertRefused(call("write", "'changes':[" + create + "," + create + "]"), "changes key 7 twice");

        assertThat(cluster.await(map.read(), A_WHILE).size()).isZero();
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldKeepTheLifetimeUnlessTheWriteNamesItsAction(final SimulatedCluster given) throws IOException {
        start(given);
        for (final int key : List.of(1, 2)) {
            final String version = cluster.await(map.put(key, "a", Lifetime.ttl(Duration.ofSeconds(2))), A_WHILE)
                    .toSortableString();
            final String change = "'key':{'int':" + key + "},'value':'b','ifVersion':'" + version + "'";
            assertThat(call("write", "'changes':[{" + change + (key == 2 ? ",'action':'PUT'" : "") + "}]"))
                    .isInstanceOf(Answer.Written.class);
        }

        cluster.runFor(Duration.ofSeconds(5));

        assertThat(cluster.await(map.read(), A_WHILE).keys()).containsExactly(2);
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldRefuseAKeyThatTheMapHasInAnotherTypeUnlessTheWriteMovesIt(final SimulatedCluster given)
            throws IOException {
        start(given);
        cluster.await(map.put(7, "a"), A_WHILE);
        final String create = "{'key':7,'value':'b','ifExists':false}";

        assertRefused(call("get", "'key':7"), "a key of the type Integer");
        assertRefused(call("get", "'key':'7'"), "a key of the type Integer");
        assertRefused(call("write", "'changes':[" + create + "]"), "a key of the type Integer");

        assertThat(call("write", "'changes':[{'key':{'int':7},'action':'REMOVE'}," + create + "]"))
                .isInstanceOf(Answer.Written.class);
    }
}
