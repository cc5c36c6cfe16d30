/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LinksConfigTest {
    private static final String MULTICAST = "totemic {\ndata_destination: multicast\n}\n";

    private static String twoLinks(final String... totem) {
        return Texts.cluster(2, totem).replaceAll("ring0_addr: 127.0.0.(.)", "$0\nring1_addr: 127.0.1.$1")
                + Texts.PROVIDER;
    }

    private static String without(final int link) {
        return twoLinks().replaceAll("ring" + link + "_addr.*", "");
    }

    private static List<ConfigChange> changes(final String from, final String to) {
        return ConfigEdition.of("c.conf", from).changesTo(ConfigEdition.of("c.conf", to));
    }

    @Test
    void shouldHaveTheDefaultsOfCorosync() {
        final ClusterConfig config = ClusterConfig.fromText(twoLinks());

        assertThat(config.links())
                .isEqualTo(new LinksConfig(LinkMode.PASSIVE, List.of(LinkConfig.of(0, 5405), LinkConfig.of(1, 5406))));
        assertThat(config.notices()).isEmpty();
    }

    @Test
    void shouldPreferOptionsOfKnetToThoseOfTheRedundantRing() {
        final ClusterConfig config = ClusterConfig.fromText(twoLinks(
                "rrp_mode: active",
                "rrp_problem_count_threshold: 20",
                "rrp_autorecovery_check_timeout: 300",
                "rrp_problem_count_timeout: 5000",
                "interface {\nlinknumber: 1\nmcastport: 7000\nknet_link_priority: 9\nknet_ping_interval: 200",
                "knet_ping_timeout: 400\nknet_ping_precision: 8\nknet_pong_count: 5\n}"));

        assertThat(config.links().mode()).isEqualTo(LinkMode.ACTIVE);
        assertThat(config.links().all())
                .containsExactly(
                        new LinkConfig(0, 5405, 1, 300, 940, 2048, 2, 5000),
                        new LinkConfig(1, 7000, 9, 200, 400, 8, 5, 5000));
    }

    @Test
    void shouldSayThatRoundRobinIsPassive() {
        assertThat(ClusterConfig.fromText(twoLinks("link_mode: rr")).notices())
                .singleElement()
                .asString()
                .contains("treated as passive");
    }

    @Test
    void shouldRefuseAnAddressThatTwoNodesHaveOnTheSecondLink() {
        assertThatThrownBy(() -> ClusterConfig.fromText(twoLinks().replace("127.0.1.2", "127.0.1.1")))
                .hasMessageContaining("ring1_addr is 127.0.1.1 as in line");
    }

    @Test
    void shouldAddAndRemoveLinksWithoutARestart() {
        assertThat(changes(without(1), twoLinks())).singleElement().isInstanceOf(ConfigChange.Cluster.class);
        assertThat(changes(twoLinks(), without(0))).singleElement().isInstanceOf(ConfigChange.Cluster.class);
        assertThat(changes(twoLinks(), twoLinks("link_mode: active")))
                .singleElement()
                .isInstanceOf(ConfigChange.Cluster.class);
        assertThat(ClusterConfig.fromText(twoLinks())
                        .changedTo(ClusterConfig.fromText(without(0)))
                        .links())
                .isEqualTo(LinksConfig.of(1, 5406));
    }

    @Test
    void shouldRefuseAnotherPortForALinkThatRemains() {
        assertThat(changes(twoLinks(), twoLinks("interface {\nlinknumber: 1\nmcastport: 7000\n}"))
                        .get(0))
                .asString()
                .contains("mcastport is 7000, which needs a restart of all nodes");
    }

    @Test
    void shouldUseOneLinkWithMulticastAndSaySo() {
        final ClusterConfig config = ClusterConfig.fromText(twoLinks() + MULTICAST);

        assertThat(config.links().numbers()).containsExactly(0);
        assertThat(config.notices().get(0)).asString().contains("multicast data uses only link 0");
        assertThat(changes(without(1) + MULTICAST, twoLinks() + MULTICAST))
                .singleElement()
                .asString()
                .contains("multicast allows only one");
    }

    @Test
    void shouldRefuseToDropALinkBecauseOneAddressWasForgotten() {
        assertThat(changes(twoLinks(), twoLinks().replace("ring1_addr: 127.0.1.2", ""))
                        .get(0))
                .asString()
                .contains("ring1_addr is not set for the nodes [2]");
    }

    @Test
    void shouldShareFurtherLinksInLinesOfTheirOwn() {
        final List<String> lines = new ArrayList<>(
                ConfigEdition.of("c.conf", twoLinks()).sharedText().lines().toList());
        lines.removeAll(
                ConfigEdition.of("c.conf", without(1)).sharedText().lines().toList());

        assertThat(lines)
                .containsExactly(
                        "link.0.mcastport: 5405",
                        "link.1.mcastport: 5406",
                        "link.1.node.1: 127.0.1.1",
                        "link.1.node.2: 127.0.1.2");
    }

    @Test
    void shouldTakeThePriorityZeroForTheDefaultAsCorosyncDoes() {
        assertThat(ClusterConfig.fromText(twoLinks("interface {\nlinknumber: 0\nknet_link_priority: 0\n}"))
                        .links()
                        .all())
                .extracting(LinkConfig::priority)
                .containsExactly(1, 1);
    }

    @Test
    void shouldNameALinkThatMixesIpv4AndIpv6() {
        assertThat(ClusterConfig.fromText(twoLinks().replace("127.0.1.2", "fd00::2"))
                        .notices())
                .singleElement()
                .asString()
                .endsWith("ring1_addr: is an IPv6 address, but line 10 has an IPv4 address:"
                        + " link 1 cannot join these nodes");
        assertThat(ClusterConfig.fromText(twoLinks().replace("127.0.1.", "fd00::"))
                        .notices())
                .isEmpty();
        assertThat(ClusterConfig.fromText(twoLinks().replace("127.0.1.2", "::ffff:127.0.1.2"))
                        .notices())
                .isEmpty();
        assertThat(ClusterConfig.fromText(twoLinks().replace("127.0.1.2", "n2")).notices())
                .isEmpty();
    }

    @Test
    void shouldUseTheTtlOnlyForMulticast() {
        final String plain = Texts.cluster(2) + Texts.PROVIDER;
        final String routed = Texts.cluster(2, "interface {\nttl: 45\n}") + Texts.PROVIDER;

        assertThat(ClusterConfig.fromText(plain + MULTICAST).transport().multicastTtl())
                .isOne();
        assertThat(ClusterConfig.fromText(routed + MULTICAST).transport().multicastTtl())
                .isEqualTo(45);
        assertThat(ClusterConfig.fromText(routed + MULTICAST).notices()).isEmpty();
        assertThat(changes(plain + MULTICAST, routed + MULTICAST))
                .singleElement()
                .asString()
                .contains("ttl is 45, which needs a restart of the node");
        assertThat(ClusterConfig.fromText(routed).notices())
                .singleElement()
                .asString()
                .contains("ttl: has no effect without");
        assertThat(changes(plain, routed)).isEmpty();
    }
}
