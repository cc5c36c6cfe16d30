/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.config.ClusterConfig;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import io.totemic.node.HostName;
import io.totemic.protocol.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Determines which node of the nodelist runs on this host. */
final class LocalNodeTest {

    private static final HostName NAMELESS = new HostName("");

    private static final ClusterConfig CONFIG = ClusterConfig.fromText("""
            totem {
                version: 2
                secauth: off
            }
            nodelist {
                node {
                    nodeid: 7
                    ring0_addr: 192.0.2.7
                }
                node {
                    nodeid: 9
                    ring0_addr: 192.0.2.9
                }
            }
            quorum {
                provider: corosync_votequorum
            }
            """);

    @Test
    void shouldFindTheOnlyNodeOfThisHost() throws StartFailure {
        assertThat(new LocalNode("corosync.conf", CONFIG, NAMELESS, address -> address.equals("192.0.2.9")).found())
                .isEqualTo(NodeId.of(9));
    }

    @Test
    void shouldAskForTheIdWhenNoneOrSeveralAreHere() {
        assertThatThrownBy(() -> new LocalNode("corosync.conf", CONFIG, NAMELESS, address -> false).found())
                .hasMessage("corosync.conf: nodelist has no node with an address or the name of this host, select one"
                        + " with --node-id: 7, 9");
        assertThatThrownBy(() -> new LocalNode("corosync.conf", CONFIG, NAMELESS, address -> true).found())
                .hasMessage("corosync.conf: nodelist has several nodes with an address of this host, select one with"
                        + " --node-id: 7 (192.0.2.7), 9 (192.0.2.9)");
    }

    @Test
    void shouldWaitForAnInterfaceThatComesLater() throws Exception {
        final AtomicInteger looks = new AtomicInteger();
        final List<String> received = new ArrayList<>();

        final NodeId found = new LocalNode(
                        "corosync.conf",
                        CONFIG,
                        NAMELESS,
                        address -> address.equals("192.0.2.9") && looks.incrementAndGet() > 2)
                .awaited(received::add);

        assertThat(found).isEqualTo(NodeId.of(9));
        assertThat(received).singleElement().asString().contains("--node-id", "waiting until this host has");
    }

    @Test
    void shouldRefuseAnIdThatIsNotInTheNodelist() {
        final LocalNode local = new LocalNode("corosync.conf", CONFIG, NAMELESS, address -> true);

        assertThatThrownBy(() -> local.named(8))
                .isInstanceOf(StartFailure.class)
                .hasMessage("corosync.conf: nodelist has no node 8, only 7, 9")
                .extracting(failure -> ((StartFailure) failure).exitStatus())
                .isEqualTo(ExitStatus.CONFIGURATION);
        assertThatThrownBy(() -> local.named(0)).hasMessageContaining("--node-id is 0");
    }

    /** Two nodes with these names, whose addresses on link 1 are swapped. */
    private static ClusterConfig swapped(final String first, final String second) {
        return ClusterConfig.fromText("totem {\nversion: 2\nsecauth: off\n}\nnodelist {\n"
                + "node {\nnodeid: 1\nname: " + first + "\nring0_addr: 10.77.0.1\nring1_addr: 10.78.0.2\n}\n"
                + "node {\nnodeid: 2\nname: " + second + "\nring0_addr: 10.77.0.2\nring1_addr: 10.78.0.1\n}\n}\n");
    }

    @ParameterizedTest
    @CsvSource({
        "n1, n1, n10",
        "N1, n1, n2",
        "n1.example.com, n1, n2",
        "n1, n1.example.com, n2",
        "n1, n1, n1.example.com"
    })
    void shouldLetTheNameOfTheHostDecideBeforeItsAddresses(final String host, final String first, final String second)
            throws StartFailure {
        final LocalNode local = new LocalNode(
                "corosync.conf", swapped(first, second), new HostName(host), address -> address.endsWith(".1"));

        assertThat(local.found()).isEqualTo(NodeId.of(1));
        assertThat(local.mixUps(NodeId.of(1)))
                .containsExactly("corosync.conf: ring1_addr of node 1 is 10.78.0.2, but this host has 10.78.0.1,"
                        + " which is listed for node 2");
    }

    @ParameterizedTest
    @CsvSource({"db.dr.example.com, db, db-dr", "n1, n1, n2", "n1, n1.example.com, n2"})
    void shouldKeepToTheOnlyNodeWhoseAddressesTheHostHas(final String host, final String first, final String second)
            throws StartFailure {
        assertThat(new LocalNode("corosync.conf", swapped(first, second), new HostName(host), "10.77.0.2"::equals)
                        .found())
                .isEqualTo(NodeId.of(2));
    }

    @Test
    void shouldFindAPodWhoseAddressIsStillListedForAnother() throws StartFailure {
        final ClusterConfig pods = ClusterConfig.fromText("""
                totem {
                    version: 2
                    secauth: off
                }
                nodelist {
                    node {
                        nodeid: 1
                        ring0_addr: totemic-0.totemic
                    }
                    node {
                        nodeid: 2
                        ring0_addr: totemic-1.totemic
                    }
                }
                """);

        assertThat(new LocalNode("corosync.conf", pods, new HostName("totemic-1"), "totemic-0.totemic"::equals).found())
                .isEqualTo(NodeId.of(2));
    }

    @Test
    void shouldLetAddressesDecideIfTheNameFitsSeveralNodesOrNone() throws StartFailure {
        final ClusterConfig sites = swapped("db.north", "db.south");

        for (final String host : List.of("db", "db.west", "10")) {
            assertThat(new LocalNode("corosync.conf", sites, new HostName(host), "10.77.0.2"::equals).found())
                    .isEqualTo(NodeId.of(2));
        }
        assertThatThrownBy(() -> new LocalNode("corosync.conf", CONFIG, new HostName("192"), address -> false).found())
                .hasMessageContaining("has no node");
    }
}
