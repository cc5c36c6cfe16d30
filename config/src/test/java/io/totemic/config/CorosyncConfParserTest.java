/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.protocol.NodeId;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CorosyncConfParserTest {

    private static final String TWO_NODES_OVER_UDPU = """
            # written by a cluster shell
            totem {
            \u00a0\tversion: 2
                cluster_name: blue
                secauth: off
                transport: udpu
            }

            nodelist {
                node {
                    ring0_addr: alpha
                    nodeid: 1
                }

                node {
                    ring0_addr: beta
                    nodeid: 4294967295
                    name: second
                    quorum_votes: 1
                }
            }

            quorum {
                provider: corosync_votequorum
                two_node: 1
            }

            logging {
                to_logfile: yes
                logfile: /var/log/ring.log
                to_stderr: no
                timestamp: on
                logger_subsys {
                    subsys: TOTEM
                    debug: on
                }
                logger_subsys {
                    subsys: QUORUM
                }
            }
            """;

    private static LogTargets targets(final boolean debug) {
        return new LogTargets(
                debug,
                false,
                new LogTargets.Logfile(true, "/var/log/ring.log", LogPriority.INFO),
                new LogTargets.Syslog(true, SyslogFacility.DAEMON, LogPriority.INFO));
    }

    @Test
    void shouldReadTwoNodesOverUdpu() {
        final ClusterConfig config = ClusterConfig.fromText(TWO_NODES_OVER_UDPU);

        assertThat(config.totem().clusterName()).isEqualTo("blue");
        assertThat(config.totem().mcastPort()).isEqualTo(5405);
        assertThat(config.protection().isOn()).isFalse();
        assertThat(config.nodeList().nodes())
                .containsExactly(
                        new NodeConfig(NodeId.of(1), "", List.of("alpha"), 0, 1),
                        new NodeConfig(NodeId.of(NodeId.MAX), "second", List.of("beta"), 0, 1));
        assertThat(config.nodeList().nodeIds()).containsExactly(NodeId.of(1), NodeId.of(NodeId.MAX));
        assertThat(config.nodeList().find(NodeId.of(1))).isPresent();
        assertThat(config.nodeList().find(NodeId.of(2))).isEmpty();
        assertThat(config.quorum().provider()).isEqualTo("corosync_votequorum");
        assertThat(config.quorum().twoNode()).isTrue();
        assertThat(config.quorum().waitForAll()).isTrue();
        assertThat(config.quorum().expectedVotes()).isEqualTo(2);
        assertThat(config.logging())
                .isEqualTo(new LoggingConfig(
                        targets(false),
                        true,
                        List.of(
                                new SubsystemLogging("TOTEM", targets(true)),
                                new SubsystemLogging("QUORUM", targets(false)))));
        assertThat(config.system().stateDir()).isEmpty();
        assertThat(config.notices())
                .extracting(ConfigNotice::toString)
                .satisfiesExactly(
                        transport -> assertThat(transport)
                                .isEqualTo("corosync.conf:6: totem.transport: is udpu, but frames are always sent over"
                                        + " Aeron UDP"),
                        fencing -> assertThat(fencing)
                                .contains("quorum.two_node: can let two parts be quorate at the same time"));
    }

    @Test
    void shouldReadOldMulticastFileUpToItsMissingNodelist() {
        final ParsedConfig parsed = CorosyncConfParser.parse("old.conf", """
                totem {
                    version: 2
                    secauth: off
                    crypto_cipher: none
                    crypto_hash: none
                    threads: 0
                    clear_node_high_bit: no
                    rrp_mode: none
                    transport: udp
                    token: 1000
                    interface {
                        ringnumber: 0
                        ttl: 45
                        mcastport: 5406
                    }
                }
                """);

        assertThat(parsed.problems())
                .extracting(ConfigProblem::toString)
                .containsExactly(
                        "old.conf: nodelist has no node, must have a section for each node: nodes are not discovered by"
                                + " multicast. List them here, or let an application take its nodes from DNS");
        assertThat(parsed.notices())
                .extracting(ConfigNotice::key)
                .containsExactly(
                        "totem.threads",
                        "totem.clear_node_high_bit",
                        "totem.rrp_mode",
                        "totem.transport",
                        "totem.interface.ringnumber",
                        "totem.interface.ttl");
    }

    @Test
    void shouldRefuseAFileWithAllItsProblems() {
        final ParsedConfig parsed = CorosyncConfParser.parse("crypto.conf", """
                totem {
                    version: 2
                    crypto_cipher: 3des
                    crypto_hash: sha1
                    interface {
                        bindnetaddr: 10.0.0.0
                        mcastaddr: 239.255.7.1
                        mcastport: 5405
                    }
                }
                logging {
                    fileline: off
                }
                quorum {
                    provider: corosync_votequorum
                }
                """ + Texts.nodes(2));

        assertThat(parsed.problems())
                .extracting(ConfigProblem::toString)
                .containsExactly("crypto.conf:3: totem.crypto_cipher is 3des, must be aes256 (AES-256-GCM) or chacha20"
                        + " (ChaCha20-Poly1305), which are strong, or none");
        assertThatThrownBy(parsed::orThrow)
                .isInstanceOfSatisfying(
                        ConfigException.class,
                        refused -> assertThat(refused.problems()).isEqualTo(parsed.problems()))
                .hasMessageContaining("3des");
    }

    @Test
    void shouldReadAllTotemKeys() {
        final TotemConfig totem = ClusterConfig.fromText(Texts.cluster(
                        2,
                        "token: 2000\ntoken_coefficient: 10\ntoken_warning: 0\ntoken_retransmits_before_loss_const: 9",
                        "token_retransmit: 150\nhold: 99\njoin: 60\nsend_join: 5\nconsensus: 2500\nmerge: 210",
                        "fail_recv_const: 11\nseqno_unchanged_const: 12\nheartbeat_failures_allowed: 2",
                        "max_network_delay: 40\nwindow_size: 300\nmax_messages: 20\naccelerated_window: "
                                + "7\nmiss_count_const: 6\nnetmtu: 9000",
                        "cancel_token_hold_on_retransmit: yes\ncluster_name: a:b",
                        "interface {\nmcastport: 7000\n}"))
                .totem();

        assertThat(totem)
                .isEqualTo(new TotemConfig(
                        2, "a:b", 2000, 10, 2000, 0, 9, 150, 99, 60, 5, 2500, 210, 11, 12, 2, 40, 340, 300, 20, 7, 6,
                        9000, true, 7000, 0, 0, true));
    }

    @Test
    void shouldTakeZeroAsDefaultWhereCorosyncDoes() {
        final TotemConfig totem = ClusterConfig.fromText(Texts.cluster(
                        2,
                        "token: 0\njoin: 0\ntoken_retransmits_before_loss_const: 0\ntoken_retransmit: 0\nhold: 0",
                        "consensus: 0\nmerge: 0\nfail_recv_const: 0\nseqno_unchanged_const: 0",
                        "max_network_delay: 0\nwindow_size: 0\nmax_messages: 0\nmiss_count_const: 0\nnetmtu: 0"))
                .totem();

        assertThat(totem).isEqualTo(TotemConfig.defaults(2));
    }

    /** The defaults are those for three nodes, so the token timeout is 3000 ms plus one coefficient. */
    @Test
    void shouldListEffectiveValuesAsCorosyncsRuntimeKeys() {
        assertThat(TotemConfig.defaults(3).runtimeKeys().entrySet())
                .startsWith(
                        Map.entry("runtime.config.totem.token", 3650L),
                        Map.entry("runtime.config.totem.token_retransmit", 869L))
                .contains(
                        Map.entry("runtime.config.totem.hold", 685L),
                        Map.entry("runtime.config.totem.consensus", 4380L),
                        Map.entry("runtime.config.totem.heartbeat", 0L),
                        Map.entry("runtime.config.totem.block_unlisted_ips", 1L))
                .hasSize(20);
    }

    @Test
    void shouldDeriveTheHeartbeatAndSwitchItOffIfItIsNoFasterThanTheTokenTimeout() {
        // token_retransmit is 714 ms
        assertThat(heartbeatMs("heartbeat_failures_allowed: 0")).isZero();
        assertThat(heartbeatMs("heartbeat_failures_allowed: 2")).isEqualTo(2 * 714 + 50);
        assertThat(heartbeatMs("heartbeat_failures_allowed: 2", "max_network_delay: 1571"))
                .isEqualTo(2999);
        assertThat(heartbeatMs("heartbeat_failures_allowed: 2", "max_network_delay: 1572"))
                .isZero();
    }

    private static int heartbeatMs(final String... totem) {
        return ClusterConfig.fromText(Texts.cluster(2, totem)).totem().heartbeatMs();
    }

    @Test
    void shouldTakeTheLastValueOfKeyThatIsWrittenTwice() {
        assertThat(ClusterConfig.fromText(Texts.cluster(2, "token: 1000", "token: 2000"))
                        .totem()
                        .tokenMs())
                .isEqualTo(2000);
    }

    @Test
    void shouldUsePortOfLinkZeroOnly() {
        final ClusterConfig config = ClusterConfig.fromText(Texts.cluster(
                        2,
                        "interface {\nlinknumber: 0\nmcastport: 6000\n}\ninterface {\nringnumber: 1\nmcastport: "
                                + "7000\n}")
                + Texts.PROVIDER);

        assertThat(config.totem().mcastPort()).isEqualTo(6000);
        assertThat(config.notices()).extracting(ConfigNotice::line).containsExactly(8);
    }

    @Test
    void shouldKeepAddressesOfFurtherLinks() {
        final ClusterConfig config =
                ClusterConfig.fromText(Texts.cluster(1).replace("nodeid: 1", "nodeid: 1\nring2_addr: c"));

        assertThat(config.nodeList().nodes().get(0).ringAddresses()).containsExactly("127.0.0.1", "", "c");
        assertThat(config.links().numbers()).containsExactly(0, 2);
    }

    /** Happens when link 0 has been removed from a running cluster, or when a node has no address on it yet. */
    @Test
    void shouldUseTheLowestLinkThatAllNodesHave() {
        final String text = Texts.cluster(2, "interface {\nlinknumber: 2\nttl: 1\n}")
                .replace("ring0_addr: 127.0.0.1", "ring0_addr: a\nring2_addr: b\nring3_addr: c")
                .replace("ring0_addr: 127.0.0.2", "ring2_addr: d\nring3_addr: e");
        final ClusterConfig config = ClusterConfig.fromText(text + Texts.PROVIDER);

        assertThat(config.nodeList().nodes()).extracting(NodeConfig::address).containsExactly("b", "d");
        assertThat(config.totem().mcastPort()).isEqualTo(5407);
        assertThat(config.notices())
                .extracting(ConfigNotice::key)
                .containsExactly("totem.interface.ttl", "nodelist.node.ring0_addr");
    }

    @Test
    void shouldTakeTheOldNameOfToLogfile() {
        final String text = Texts.cluster(1) + "logging {\nlogfile: /a\nto_file: yes\n}\n";

        assertThat(ClusterConfig.fromText(text).logging().targets().logfile().isOn())
                .isTrue();
        assertThat(ClusterConfig.fromText(text + "logging {\nto_logfile: no\n}\n")
                        .logging()
                        .targets()
                        .logfile()
                        .isOn())
                .isFalse();
    }

    /** Corosync derives ids from addresses only with the transports udp and udpu. */
    @Test
    void shouldMakeIdsFromAddresses() {
        final String text = Texts.cluster(2, "transport: udpu").replaceAll("nodeid: .\n", "");
        final String high = text.replace("127.0.0.1", "192.168.1.9");

        assertThat(ClusterConfig.fromText(text).nodeList().nodeIds())
                .containsExactly(NodeId.of(0x7F00_0001L), NodeId.of(0x7F00_0002L));
        assertThat(ClusterConfig.fromText(high).nodeList().nodeIds()).contains(NodeId.of(0xC0A8_0109L));
        assertThat(ClusterConfig.fromText(high.replace("transport", "clear_node_high_bit: yes\ntransport"))
                        .nodeList()
                        .nodeIds())
                .contains(NodeId.of(0x40A8_0109L));
        final List<String> refused = List.of(
                text.replace("udpu", "knet"),
                text.replace("127.0.0.1", "alpha"),
                text.replace("127.0.0.1", "127.0.0.02"),
                text.replaceFirst("ring0_addr", "nodeid: " + 0x7F00_0002L + "\nring0_addr"));
        for (final String other : refused) {
            assertThat(CorosyncConfParser.parse("f", other).problems())
                    .isNotEmpty()
                    .allMatch(problem -> problem.key().equals("nodelist.node.nodeid"));
        }
    }

    @Test
    void shouldTellOfUnknownKeysAndSectionsWithoutEffect() {
        final ClusterConfig config = ClusterConfig.fromText("compatibility: none\n" + Texts.cluster(1, "tokn: 1")
                + "quorum {\nprovider: corosync_votequorum\nleaving_timeout: 1\ndevice {\nvotes: 1\nnet "
                + "{\nhost: q\n}\n}\n}\nuidgid {\nuid: a\n}\npload {\ncount: 1\n}\n");

        assertThat(config.notices())
                .extracting(ConfigNotice::key)
                .containsExactly("compatibility", "totem.tokn", "quorum.leaving_timeout", "pload");
    }

    @Test
    void shouldReadTransportAndSystem() {
        final ClusterConfig config = ClusterConfig.fromText(Texts.cluster(1, "interface {\nmcastaddr: 239.1.2.4\n}")
                + "totemic {\nidle_strategy: busy_spin\ndata_destination: multicast\naeron_dir: /dev/shm/a\n}\n"
                + "system {\nstate_dir: /var/lib/ring\n}\n");

        assertThat(config.transport())
                .isEqualTo(new TransportConfig(
                        IdleStrategy.BUSY_SPIN,
                        DataDestination.MULTICAST,
                        "239.1.2.4",
                        "/dev/shm/a",
                        new LinksConfig(LinkMode.PASSIVE, List.of()),
                        1));
        assertThat(config.system()).isEqualTo(new SystemConfig("/var/lib/ring", false, 0));
        assertThat(config.notices()).isEmpty();
    }

    @Test
    void shouldDeriveMulticastGroupFromClusterName() {
        // The hash of "ab" is 2 * 97 + 98 = 292 = 0x0124, which gives 239.192.1.(292 mod 255 = 37).
        assertThat(ClusterConfig.fromText(Texts.cluster(1, "cluster_name: ab")).transport())
                .isEqualTo(new TransportConfig(
                        IdleStrategy.WAITING,
                        DataDestination.MULTI_DESTINATION,
                        "239.192.1.37",
                        "",
                        new LinksConfig(LinkMode.PASSIVE, List.of()),
                        1));
        assertThat(ClusterConfig.fromText(Texts.cluster(1)).transport().multicastAddress())
                .isEqualTo("239.192.0.1");
    }

    @Test
    void shouldLetWaitForAllDifferFromTwoNodeWhenItIsWritten() {
        final QuorumConfig quorum = ClusterConfig.fromText(
                        Texts.cluster(2) + "quorum {\ntwo_node: 1\nwait_for_all: 0\nexpected_votes: 2\nvotes: 3\n}\n")
                .quorum();

        assertThat(quorum.waitForAll()).isFalse();
        assertThat(quorum.expectedVotes()).isEqualTo(2);
        assertThat(quorum.votes()).isEqualTo(3);
        assertThat(quorum.provider()).isEmpty();
    }

    @Test
    void shouldLoadFileThatIsNotUtf8(@TempDir final Path directory) throws IOException {
        final Path file = directory.resolve("corosync.conf");
        Files.writeString(file, Texts.cluster(1, "\u00a0cluster_name: bl\u00e5"), StandardCharsets.ISO_8859_1);

        assertThat(ClusterConfig.load(file).totem().clusterName()).isEqualTo("bl\u00e5");
        assertThatThrownBy(() -> ClusterConfig.load(directory.resolve("absent")))
                .isInstanceOf(IOException.class);
    }

    @Test
    void shouldLoadWhatEditorsOfWindowsWrite(@TempDir final Path directory) throws IOException {
        final Path file = directory.resolve("corosync.conf");
        final String text =
                "\uFEFF" + Texts.cluster(1, "cluster_name: bl\u00e5").replace("\n", "\r\n");
        for (final Charset charset :
                List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            Files.writeString(file, text, charset);

            assertThat(ClusterConfig.load(file).totem().clusterName())
                    .as(charset.name())
                    .isEqualTo("bl\u00e5");
        }
    }

    /**
     * Regression test, found by fuzzing: nested sections used memory quadratic in their depth, 60 GB for a file of 1
     * MB.
     */
    @Test
    void shouldTakeMemoryInProportionToTheDepthOfSections() {
        final com.sun.management.ThreadMXBean threads =
                (com.sun.management.ThreadMXBean) java.lang.management.ManagementFactory.getThreadMXBean();
        final int depth = 20_000;
        final String text = "a {\n".repeat(depth);
        final long before = threads.getCurrentThreadAllocatedBytes();

        final ParsedConfig parsed = CorosyncConfParser.parse("f", text);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(2_000L * depth);
        assertThat(parsed.problems()).hasSize(1);
    }
}
