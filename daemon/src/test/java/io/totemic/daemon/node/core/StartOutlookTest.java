/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.config.ConfigEdition;
import io.totemic.config.NextStart;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.message.KeyState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 of two runs with key 00aa, and its files change. */
final class StartOutlookTest {

    private static final String SECOND = "node {\nnodeid: 2\nring0_addr: 10.0.0.2\n}\n";
    private static final String TEXT = """
            totem {
                version: 2
                cluster_name: orders
                token: 3000
                interface {
                    mcastport: 5405
                }
            }
            totemic {
                data_destination: multi_destination
            }
            nodelist {
                node {
                    nodeid: 1
                    ring0_addr: 10.0.0.1
                }
            """ + SECOND + "}\n";
    private static final List<Integer> IN_USE = List.of(0xaa);

    private String running = TEXT;
    private KeyState keys = new KeyState(0, 0xaa, 0);
    private Optional<String> refusal = Optional.empty();

    private Optional<NextStart> after(final String from, final String to, final List<Integer> keyIds) {
        assertThat(running).contains(from);
        return new StartOutlook(NodeId.of(1), ConfigEdition.of("c.conf", running), keys)
                .with(ConfigEdition.of("c.conf", running.replace(from, to)), keyIds, refusal);
    }

    @ParameterizedTest
    @CsvSource({
        "orders, bills, totem.cluster_name",
        "token: 3000, secauth: off, totem.secauth",
        "token: 3000, crypto_cipher: chacha20, totem.crypto_cipher",
        "5405, 5407, totem.interface.mcastport",
        "multi_destination, multicast, totemic.data_destination"
    })
    void shouldNameTheKeyThatWouldCutTheNodeOff(final String from, final String to, final String key) {
        assertThat(after(from, to, IN_USE))
                .contains(new NextStart(
                        NextStart.Outcome.CUT_OFF,
                        "a restart would cut this node off from the running nodes: c.conf has changed in " + key
                                + "; undo that, or stop all nodes before you start any"));
    }

    @Test
    void shouldWarnOfAnotherKeyUnlessTheOneInUseLiesBesideIt() {
        assertThat(after("", "", List.of(0xbb)).orElseThrow().sentence())
                .contains("cut this node off", "authkey has key 00bb, but key 00aa is in use");
        assertThat(after("", "", List.of(0xbb, 0xaa))).isEmpty();
    }

    @Test
    void shouldWarnOfHarmlessChangesOnlyAfterAReloadHasRefusedThem() {
        assertThat(after("token: 3000", "netmtu: 1400", IN_USE)).isEmpty();
        assertThat(after("mcastport: 5405", "mcastaddr: 239.1.1.1", IN_USE)).isEmpty();

        refusal = Optional.of("it needs a restart");

        assertThat(after("token: 3000", "netmtu: 1400", IN_USE))
                .contains(new NextStart(
                        NextStart.Outcome.DIFFERS,
                        "a restart would apply c.conf on this node alone, which the last reload has not applied"
                                + " (it needs a restart); undo the change, or complete it on all hosts."
                                + " If the others have applied it, restart this node"));
        assertThat(after("token: 3000", "# a comment", IN_USE)).isEmpty();
    }

    @Test
    void shouldSayThatANodeOutsideTheNodelistWouldNotStart() {
        assertThat(after("nodeid: 1", "nodeid: 3", IN_USE).map(NextStart::outcome))
                .contains(NextStart.Outcome.FAILS);
    }

    @Test
    void shouldAskForAReloadWhileEncryptionIsNotOnYet() {
        running = TEXT.replace("token: 3000", "secauth: off");
        keys = KeyState.NONE;

        assertThat(after("secauth: off", "keyfile: /etc/key", IN_USE)
                        .orElseThrow()
                        .sentence())
                .contains("cut this node off", "turns encryption on", "run corosync-cfgtool -R");
        assertThat(after("", "", List.of())).isEmpty();
    }

    @Test
    void shouldNotCallTheOnlyNodeCutOff() {
        running = TEXT.replace(SECOND, "");

        assertThat(after("orders", "bills", List.of(0xbb))).isEmpty();
    }
}
