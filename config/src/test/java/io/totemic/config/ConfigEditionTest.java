/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ConfigEditionTest {

    private static final String TEXT = """
            totem {
                version: 2
                cluster_name: lab
                key: 0123456789012345678901234567890123456789012345678901234567890123456789\
            0123456789012345678901234567890123456789012345678901234567
                token: 1000
            }
            nodelist {
                node {
                    nodeid: 1
                    ring0_addr: 10.0.0.1
                }
                node {
                    nodeid: 2
                    ring0_addr: 10.0.0.2
                }
            }
            quorum {
                provider: corosync_votequorum
            }
            logging {
                to_syslog: yes
                debug: off
            }
            """;

    private static List<ConfigChange> changes(final String from, final String to) {
        assertThat(TEXT).contains(from);
        return ConfigEdition.of("c.conf", TEXT).changesTo(ConfigEdition.of("c.conf", TEXT.replace(from, to)));
    }

    private static List<String> refusals(final String from, final String to) {
        return changes(from, to).stream()
                .filter(ConfigChange.NeedsRestart.class::isInstance)
                .map(change -> ((ConfigChange.NeedsRestart) change).setting().toString())
                .toList();
    }

    @Test
    void shouldFindNothingInTheSameFile() {
        assertThat(changes("", "")).isEmpty();
        assertThat(changes("totem {", "# for the lab\n\ntotem {")).isEmpty();
    }

    @Test
    void shouldIgnoreSettingsWithoutEffectAndDefaultsThatAreWrittenOut() {
        assertThat(changes("version: 2", "version: 2\nthreads: 3")).isEmpty();
        assertThat(changes("version: 2", "version: 2\ntoken_coefficient: 650")).isEmpty();
    }

    @Test
    void shouldChangeLogging() {
        final List<ConfigChange> changes = changes("debug: off", "debug: on");

        assertThat(changes).hasSize(1);
        assertThat(((ConfigChange.Logging) changes.get(0)).logging().targets().debug())
                .isTrue();
    }

    private static ClusterConfig changed(final String from, final String to) {
        final List<ConfigChange> changes = changes(from, to);
        assertThat(changes).hasSize(1);
        return ((ConfigChange.Cluster) changes.get(0)).config();
    }

    @Test
    void shouldChangeTimersLimitsVotesAndNodes() {
        assertThat(changed("token: 1000", "token: 2000").totem().tokenMs()).isEqualTo(2_000);
        assertThat(changed("token: 1000", "").totem().tokenMs()).isEqualTo(3_000);
        assertThat(changed("token: 1000", "token: 1000\nmax_messages: 30")
                        .totem()
                        .maxMessages())
                .isEqualTo(30);
        assertThat(changed("quorum {", "quorum {\nexpected_votes: 3").quorum().expectedVotes())
                .isEqualTo(3);
        assertThat(changed("nodelist {", "nodelist {\nnode {\nnodeid: 3\nring0_addr: 10.0.0.3\n}")
                        .nodeList()
                        .nodes())
                .hasSize(3);
        assertThat(changed("nodeid: 2", "nodeid: 2\nname: n2").nodeList().nodes())
                .anyMatch(node -> node.name().equals("n2"));
    }

    /** Tools that write the file may sort the nodes, and repeat addresses that have no effect. */
    @Test
    void shouldIgnoreTheOrderOfNodesAndLinksThatAreNotUsed() {
        final String second = "    node {\n        nodeid: 2\n        ring0_addr: 10.0.0.2\n    }\n";
        final String sorted = TEXT.replace(second, "").replace("nodelist {\n", "nodelist {\n" + second);

        assertThat(ConfigEdition.of("c.conf", TEXT).changesTo(ConfigEdition.of("c.conf", sorted)))
                .isEmpty();
        assertThat(changes("nodeid: 2", "nodeid: 2\nring1_addr: 10.1.0.2")).isEmpty();
    }

    @Test
    void shouldNameTheLineOfASettingThatNeedsARestart() {
        assertThat(refusals("cluster_name: lab", "cluster_name: other"))
                .containsExactly(
                        "c.conf:3: totem.cluster_name is other, which needs a restart of all nodes: stop them together,"
                                + " as a rolling restart loses quorum");
        assertThat(refusals("token: 1000", "token: 1000\nnetmtu: 1400"))
                .containsExactly("c.conf:6: totem.netmtu is 1400, which needs a restart of the node");
        assertThat(refusals("provider: corosync_votequorum", ""))
                .containsExactly(
                        "c.conf: quorum.provider is no longer corosync_votequorum, which needs a restart of the node");
        assertThat(refusals("token: 1000", "token: 1000\nsecauth: off"))
                .containsExactly("c.conf:6: totem.secauth is off, which needs a restart of all nodes: stop them"
                        + " together, as a rolling restart loses quorum");
        assertThat(refusals("logging {", "totemic {\ncorosync_clients: no\n}\nlogging {"))
                .containsExactly("c.conf:21: totemic.corosync_clients is no, which needs a restart of the node");
        assertThat(changes("logging {", "totemic {\ncorosync_clients: auto\n}\nlogging {"))
                .isEmpty();
    }

    /** Without addresses on link 0, link 1 is used, with a port of its own. */
    @Test
    void shouldRefuseWhatFollowsFromOtherSettings() {
        final String other = TEXT.replace("ring0_addr", "ring1_addr");

        assertThat(ConfigEdition.of("c.conf", TEXT).changesTo(ConfigEdition.of("c.conf", other)))
                .filteredOn(ConfigChange.NeedsRestart.class::isInstance)
                .map(change -> ((ConfigChange.NeedsRestart) change).setting().toString())
                .containsExactly("c.conf: nodelist keeps none of the links [0]: add the new link first, and remove the"
                        + " old one by another reload");
    }

    @Test
    void shouldLeaveKeyAndUsersToTheirOwnFiles() {
        assertThat(changes("key: 0123", "key: 9123")).isEmpty();
        assertThat(changes("logging {", "uidgid {\nuid: haclient\n}\nlogging {"))
                .isEmpty();
    }

    private static String shared(final String from, final String to) {
        assertThat(TEXT).contains(from);
        return ConfigEdition.of("c.conf", TEXT.replace(from, to)).sharedText();
    }

    @Test
    void shouldListSharedSettingsWithTheirEffectiveValues() {
        assertThat(shared("", "").lines())
                .isSorted()
                .contains(
                        "nodelist.node.1.quorum_votes: 1",
                        "nodelist.node.1.ring0_addr: 10.0.0.1",
                        "quorum.expected_votes: 2",
                        "totem.consensus: 1200",
                        "totem.token: 1000")
                .noneMatch(line -> line.contains("0123456789"));
    }

    @Test
    void shouldShareTheSameTextWhenNothingThatNodesShareDiffers() {
        final String text = shared("", "");

        assertThat(shared("debug: off", "debug: on")).isEqualTo(text);
        assertThat(shared("token: 1000", "# as before\ntoken: 1000\nmax_messages: 5"))
                .isEqualTo(text);
        assertThat(shared("quorum {", "quorum {\nexpected_votes: 2\nwait_for_all: 0"))
                .isEqualTo(text);
        final String second = "    node {\n        nodeid: 2\n        ring0_addr: 10.0.0.2\n    }\n";
        assertThat(ConfigEdition.of("c.conf", TEXT.replace(second, "").replace("nodelist {\n", "nodelist {\n" + second))
                        .sharedText())
                .isEqualTo(text);
    }

    @Test
    void shouldShareAnotherTextWhenNodesVotesOrTimersDiffer() {
        final String text = shared("", "");

        assertThat(shared("10.0.0.2", "10.0.0.3")).isNotEqualTo(text);
        assertThat(shared("nodelist {", "totemic {\n exclude_sick: no\n}\nnodelist {"))
                .isNotEqualTo(text);
        assertThat(shared("nodeid: 2", "nodeid: 2\nname: n2")).isNotEqualTo(text);
        assertThat(shared("nodeid: 2", "nodeid: 2\nquorum_votes: 2")).isNotEqualTo(text);
        assertThat(shared("token: 1000", "token: 1001")).isNotEqualTo(text);
        assertThat(shared("token: 1000", "token: 1000\nmerge: 300")).isNotEqualTo(text);
        assertThat(shared("quorum {", "quorum {\ntwo_node: 1")).isNotEqualTo(text);
    }

    @Test
    void shouldNeedARestartAndAProviderToBecomeAKeeper() {
        final String keep = "totemic {\nkeep: yes\n}\n";

        assertThat(ClusterConfig.fromText(TEXT).system().isKeeper()).isFalse();
        assertThat(ClusterConfig.fromText(TEXT + keep).system().isKeeper()).isTrue();
        assertThat(refusals("logging {", keep + "logging {"))
                .containsExactly("c.conf:21: totemic.keep is yes, which needs a restart of the node");
        assertThatThrownBy(() -> ClusterConfig.fromText(TEXT.replace("corosync_votequorum", "none") + keep))
                .hasMessageContaining("totemic.keep is yes, which needs quorum.provider");
    }
}
