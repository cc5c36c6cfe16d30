/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.totemic.ByteGroup;
import io.totemic.Quorum;
import io.totemic.Totemic;
import io.totemic.TotemicNode;
import io.totemic.TotemicSettings;
import io.totemic.config.ClusterConfig;
import io.totemic.config.WrittenKeys;
import io.totemic.ipc.core.CmapMessages;
import io.totemic.ipc.core.CpgMessages;
import io.totemic.ipc.core.QuorumMessages;
import io.totemic.ipc.core.tool.ToolAnswer;
import io.totemic.ipc.core.tool.ToolProtocol;
import io.totemic.ipc.linux.Host;
import io.totemic.ipc.linux.LocalClient;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.SendResult;
import io.totemic.waits.Waits;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.lang.reflect.Proxy;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A single node, and clients that communicate with it like C programs: through sockets and shared memory. */
class CorosyncClientsTest {

    private static final NodeId SELF = NodeId.of(1);
    private static final int TRY_AGAIN = 11;
    private static final int PROCESS = 4711;
    private static final String PREFIX = "test-" + ProcessHandle.current().pid() + "-";

    @TempDir
    static Path directory;

    private static ActorSystem<Void> system;
    private static Totemic totemic;
    private static ServedConfiguration configuration;
    private static String text;

    @BeforeAll
    static void start() throws Exception {
        Assumptions.assumeTrue(
                OS.LINUX.isCurrentOs()
                        && Files.readString(Path.of("/proc/self/maps")).matches("(?s).*/libc[.-].*"),
                "needs Linux with glibc");
        assertThat(Host.missing()).isEmpty();
        text = """
                totem {
                    version: 2
                    cluster_name: alone
                    secauth: off
                    interface {
                        mcastport: %d
                    }
                }
                quorum {
                    provider: corosync_votequorum
                }
                system {
                    state_dir: %s
                }
                nodelist {
                    node {
                        nodeid: 1
                        ring0_addr: 127.0.0.1
                    }
                }
                """.formatted(freeUdpPort(), directory);
        final ClusterConfig config = ClusterConfig.fromText(text);
        system = ActorSystem.create(Behaviors.empty(), "clients", ConfigFactory.load());
        totemic = Totemic.get(system);
        totemic.start(TotemicSettings.of(config, SELF)).toCompletableFuture().get(30, TimeUnit.SECONDS);
        configuration = new ServedConfiguration(config, WrittenKeys.of(text));
        CorosyncClients.serve(system, totemic, configuration, NodeControl.NONE, PREFIX)
                .toCompletableFuture()
                .get(30, TimeUnit.SECONDS);
    }

    @AfterAll
    static void stop() throws Exception {
        if (system != null) {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
            assertThat(ownDirectories()).as("left in shared memory").isEmpty();
        }
    }

    @Test
    void shouldSayThatThereIsNoMapIfTheSocketsAreTaken() throws Exception {
        final ActorSystem<Void> second = ActorSystem.create(Behaviors.empty(), "second", ConfigFactory.load());
        try {
            assertThat(CorosyncClients.serve(second, totemic, configuration, NodeControl.NONE, PREFIX))
                    .failsWithin(30, TimeUnit.SECONDS);
            Waits.awaitUntil(() -> !ServedKeys.get(second).isServed());

            assertThat(ServedKeys.get(second).read(false, ""))
                    .failsWithin(30, TimeUnit.SECONDS)
                    .withThrowableThat()
                    .withMessageContaining("serves no Corosync clients");
        } finally {
            second.terminate();
            second.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void shouldAnswerWhatStandsInTheConfiguration() throws Exception {
        try (LocalClient client = connect("cmap")) {
            final UnsafeBuffer found = client.call(get("totem.cluster_name"));

            assertThat(found.getInt(16)).isEqualTo(1);
            assertThat(found.getStringWithoutLengthAscii(40, 6)).isEqualTo("alone\0");
            assertThat(client.call(get("absent")).getInt(16)).isEqualTo(12);
        }
    }

    @Test
    void shouldTellWhoHasQuorumBeforeItAnswers() throws Exception {
        try (LocalClient client = connect("quorum")) {
            final UnsafeBuffer track = LocalClient.request(QuorumMessages.TRACK, 24);
            track.putInt(16, QuorumMessages.CHANGES);
            assertThat(client.call(track.byteArray()).getInt(16)).isEqualTo(1);

            final UnsafeBuffer event = client.event();
            assertThat(event.getInt(24)).as("quorate").isEqualTo(1);
            assertThat(event.getInt(40)).as("members").isEqualTo(1);
        }
    }

    @Test
    void shouldHoldEventsBesideATrackerOfQuorumWhileAnAbsentNodeMayReportQuorum() throws Exception {
        final LeaseTerm term = new LeaseTerm(System::nanoTime);
        final Quorum quorum =
                answering(Quorum.class, totemic.quorum(), "lease", CompletableFuture.completedFuture(term.lease()));
        final ActorSystem<Void> second = ActorSystem.create(Behaviors.empty(), "held", ConfigFactory.load());
        CorosyncClients.serve(
                        second,
                        answering(TotemicNode.class, totemic, "quorum", quorum),
                        configuration,
                        NodeControl.NONE,
                        PREFIX + "held-")
                .toCompletableFuture()
                .get(30, TimeUnit.SECONDS);
        try (LocalClient member = connect("held-cpg");
                LocalClient tracker = connect("held-quorum")) {
            term.publishAbsentInformed(System.nanoTime() + TimeUnit.HOURS.toNanos(1));
            member.call(join("held"));
            assertThat(member.event()).as("without a tracker").isNotNull();

            term.publishAbsentInformed(LeaseTerm.PAST_NS);
            final UnsafeBuffer track = LocalClient.request(QuorumMessages.TRACK, 24);
            track.putInt(16, QuorumMessages.CHANGES);
            tracker.call(track.byteArray());
            tracker.event();
            final long informedNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(300);
            term.publishAbsentInformed(informedNs);
            member.send(message("late"));
            member.event();
            assertThat(System.nanoTime()).isGreaterThanOrEqualTo(informedNs);

            final long laterNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(300);
            term.publishAbsentInformed(laterNs);
            track.putInt(16, QuorumMessages.CURRENT);
            tracker.call(track.byteArray());
            tracker.event();
            assertThat(System.nanoTime()).isGreaterThanOrEqualTo(laterNs);
        } finally {
            second.terminate();
            second.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
        }
    }

    /** The same object, but for the answer of one method. */
    private static <T> T answering(final Class<T> type, final T real, final String method, final Object answer) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, called, arguments) ->
                        called.getName().equals(method) ? answer : called.invoke(real, arguments)));
    }

    @Test
    void shouldRefuseWhatIsNoRequest() throws Exception {
        try (LocalClient client = connect("cfg")) {
            assertThat(client.call(LocalClient.request(99, 16).byteArray()).getInt(16))
                    .isEqualTo(7);
            assertThat(client.call(LocalClient.request(2, 16).byteArray()).getInt(16))
                    .as("too short")
                    .isEqualTo(7);
        }
    }

    @Test
    void shouldAnswerToolsAndCloseOtherConnections() throws Exception {
        final ToolAnswer members = ToolProtocol.answer(ask(ToolProtocol.request("quorumtool", List.of("-l"))));
        assertThat(members.output()).endsWith("         1          1 127.0.0.1 (local)\n");
        final ToolAnswer refused =
                ToolProtocol.answer(ask(ToolProtocol.request("quorumtool", List.of("-v", "1", "-n", "9"))));
        assertThat(refused.errors()).isEqualTo("Unable to set votes 1 for nodeid: 9: CS_ERR_INVALID_PARAM\n");
        assertThat(ToolProtocol.answer(ask(ToolProtocol.request("quorumtool", List.of("-e", "5"))))
                        .errors())
                .startsWith("Unable to set expected votes: CS_ERR_INVALID_PARAM\nReason: expected votes 5 make");
        assertThat(ToolProtocol.answer(ask(ToolProtocol.request("cfgtool", List.of("-a", "1")))))
                .isEqualTo(ToolAnswer.of("127.0.0.1\n"));
        assertThat(ToolProtocol.answer(ask(ToolProtocol.request("cfgtool", List.of("-H", "--force")))))
                .isEqualTo(ToolAnswer.of("Shutting down corosync\n"));

        assertThat(ask(ToolProtocol.request("absent", List.of()))).isEmpty();
        assertThat(ask(new byte[] {-1, -1, -1, -1})).isEmpty();
    }

    @Test
    void shouldShowAReloadedConfigurationInCorosyncsOrder() throws Exception {
        final String next = text.replace("version: 2", "version: 2\ntoken: 2000")
                .replace("nodeid: 1", "nodeid: 1\nname: first")
                .concat("uidgid {\nuid: 4711\n}\n");
        try (SocketChannel node = open(ToolProtocol.request("watch", List.of("cmapctl", "-T", "")))) {
            final InputStream stream = Channels.newInputStream(node);
            next(stream);
            configuration.change(ClusterConfig.fromText(next), WrittenKeys.of(next));

            final List<String> events = new ArrayList<>();
            while (events.isEmpty() || !events.get(events.size() - 1).contains("config.reload_in_progress (u8) = 0")) {
                events.add(next(stream).output().strip());
            }
            assertThat(events)
                    .startsWith(
                            "create> config.totemconfig_reload_in_progress (u8) = 1",
                            "create> config.reload_in_progress (u8) = 1",
                            "create> nodelist.node.0.name (str) = first")
                    .contains("create> totem.token (u32) = 2000", "create> uidgid.config.uid.4711 (u8) = 1")
                    .anyMatch(event -> event.startsWith("modify> runtime.config.totem.token (u32) = 2000"))
                    .noneMatch(event -> event.contains("totem.cluster_name"));
            assertThat(events.subList(events.size() - 3, events.size()))
                    .element(0)
                    .isEqualTo("create> config.reload_status (i32) = 1");
        }
        assertThat(ToolProtocol.answer(ask(ToolProtocol.request("quorumtool", List.of("-l"))))
                        .output())
                .contains("first (local)");

        configuration.change(ClusterConfig.fromText(text), WrittenKeys.of(text));
        assertThat(cmapctl("-g", "totem.token").errors()).contains("NOT_EXIST");
    }

    /** {@code pcs quorum unblock} does this. There is nothing to wait for, but the key is taken back all the same. */
    @Test
    void shouldTakeBackTheKeyThatEndsWaitForAll() throws Exception {
        try (SocketChannel node = open(ToolProtocol.request("watch", List.of("cmapctl", "-t", WaitForAllKey.KEY)))) {
            final InputStream stream = Channels.newInputStream(node);
            next(stream);
            assertThat(cmapctl("-s", WaitForAllKey.KEY, "u8", "1")).isEqualTo(ToolAnswer.of(""));

            assertThat(next(stream).output()).startsWith("create> quorum.cancel_wait_for_all (u8) = 1");
            assertThat(next(stream).output()).startsWith("modify> quorum.cancel_wait_for_all (u8) = 0");
        }
    }

    @Test
    void shouldSetKeysAndStreamTheirChanges() throws Exception {
        try (SocketChannel node = open(ToolProtocol.request("watch", List.of("cmapctl", "-T", "own.")))) {
            final InputStream stream = Channels.newInputStream(node);
            assertThat(next(stream)).isEqualTo(ToolAnswer.of("Type \"q\" to finish\n"));

            assertThat(cmapctl("-s", "own.key", "u8", "5")).isEqualTo(ToolAnswer.of(""));
            assertThat(next(stream)).isEqualTo(ToolAnswer.of("create> own.key (u8) = 5\n"));
            assertThat(cmapctl("-g", "own.key")).isEqualTo(ToolAnswer.of("own.key (u8) = 5\n"));
            assertThat(cmapctl("-s", "own.key", "hex", "00ff")).isEqualTo(ToolAnswer.of(""));
            assertThat(next(stream)).isEqualTo(ToolAnswer.of("modify> own.key (bin)\n"));
            assertThat(cmapctl("-D", "own.")).isEqualTo(ToolAnswer.of(""));
            assertThat(next(stream)).isEqualTo(ToolAnswer.of("delete> own.key (bin)\n"));
        }
        assertThat(cmapctl("-d", "totem.version", "own.key"))
                .isEqualTo(ToolAnswer.failed("Can't delete key totem.version. Error CS_ERR_ACCESS\n"));
        assertThat(cmapctl("-s", "own.key", "hex", ""))
                .isEqualTo(ToolAnswer.failed("Failed to set key own.key. Error CS_ERR_INVALID_PARAM\n"));
        try (SocketChannel node = open(ToolProtocol.request("watch", List.of("cmapctl", "-t", "ke")))) {
            assertThat(ToolProtocol.answer(Channels.newInputStream(node).readAllBytes()))
                    .isEqualTo(ToolAnswer.failed("Failed to add tracking function. Error CS_ERR_INVALID_PARAM\n"));
        }
    }

    /** Changes that wait for a tool that does not read would fill the memory of the node. */
    @Test
    @Timeout(120)
    void shouldDisconnectAToolThatDoesNotRead() throws Exception {
        final int valueBytes = 16_000;
        final int changes = 400;
        try (SocketChannel node = open(ToolProtocol.request("watch", List.of("cmapctl", "-T", "long.")))) {
            final InputStream stream = Channels.newInputStream(node);
            assertThat(next(stream).status()).isZero();
            for (int i = 0; i < changes; i++) {
                assertThat(cmapctl("-s", "long.key", "str", i + "x".repeat(valueBytes)))
                        .isEqualTo(ToolAnswer.of(""));
            }
            assertThat(stream.readAllBytes()).hasSizeBetween(1, changes * valueBytes / 2);
        }
        assertThat(cmapctl("-d", "long.key")).isEqualTo(ToolAnswer.of(""));
    }

    /** Clients that only print answers leave these calls to ToolClient. */
    @Test
    void shouldCloseCallsThatNeedMoreThanAnAnswer() throws Exception {
        assertThat(cmapctl("-t", "own.key")).isNull();
        assertThat(cmapctl("-p", "/file")).isNull();
        assertThat(cmapctl("-s", "own.key", "bin", "/file")).isNull();
        assertThat(ask(ToolProtocol.request("watch", List.of("cfgtool", "-s")))).isEmpty();
    }

    private static ToolAnswer cmapctl(final String... arguments) throws Exception {
        return ToolProtocol.answer(ask(ToolProtocol.request("cmapctl", List.of(arguments))));
    }

    private static ToolAnswer next(final InputStream stream) throws IOException {
        final byte[] header = stream.readNBytes(ToolProtocol.ANSWER_HEADER_BYTES);
        final byte[] answer = Arrays.copyOf(header, ToolProtocol.answerBytes(header));
        stream.readNBytes(answer, header.length, answer.length - header.length);
        return ToolProtocol.answer(answer);
    }

    private static byte[] ask(final byte[] request) throws Exception {
        try (SocketChannel node = open(request)) {
            return Channels.newInputStream(node).readAllBytes();
        }
    }

    private static Path toolSocket() throws IOException {
        final String namespace =
                Files.readSymbolicLink(Path.of("/proc/self/ns/net")).toString();
        return Path.of(
                RunDirectory.prepare().isPresent()
                        ? ToolProtocol.runSocket(PREFIX, namespace)
                        : ToolProtocol.socket(PREFIX, namespace));
    }

    private static SocketChannel open(final byte[] request) throws Exception {
        final Path socket = toolSocket();
        // The file exists a moment before the node listens.
        final SocketChannel node = Waits.within(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(SocketException.class)
                .until(() -> SocketChannel.open(UnixDomainSocketAddress.of(socket)), SocketChannel::isConnected);
        node.write(ByteBuffer.wrap(request));
        return node;
    }

    /** Programs and actors see the same order. Actors identify the program by its process id. */
    @Test
    void shouldLetAProgramAndAnActorShareAGroup() throws Exception {
        final BlockingQueue<MemberEvent> received = new LinkedBlockingQueue<>();
        final ByteGroup group = totemic.joinBytes("shared", received::addAll, Runnable::run, 0)
                .toCompletableFuture()
                .get(30, TimeUnit.SECONDS);
        try (LocalClient client = connect("cpg")) {
            assertThat(client.call(join("shared")).getInt(16)).isEqualTo(1);
            assertThat(client.event().getInt(160)).as("members").isEqualTo(2);
            for (int i = 0; i < 50; i++) {
                client.send(message("program " + i));
                group.offer(("actor " + i).getBytes(StandardCharsets.US_ASCII));
            }

            final List<String> seenByProgram = new ArrayList<>();
            while (seenByProgram.size() < 100) {
                final UnsafeBuffer event = client.event();
                assertThat(event.getInt(0)).isEqualTo(5);
                final String text = event.getStringWithoutLengthAscii(184, event.getInt(160));
                assertThat(event.getInt(176) == PROCESS).isEqualTo(text.startsWith("program"));
                seenByProgram.add(text);
            }
            final List<String> seenByActor = new ArrayList<>();
            while (seenByActor.size() < 100) {
                final MemberEvent event = received.poll(30, TimeUnit.SECONDS);
                assertThat(event).isNotNull();
                if (event instanceof MemberEvent.Delivered delivered) {
                    seenByActor.add(new String(delivered.payload(), StandardCharsets.US_ASCII));
                }
            }
            assertThat(seenByProgram).isEqualTo(seenByActor);
        }
        group.leave();
    }

    @Test
    void shouldDeliverAStreamInOrderBeforeTheLeaveThatFollowsIt() throws Exception {
        final int messages = 5_000;
        try (LocalClient client = connect("cpg")) {
            client.call(join("stream"));
            client.event();

            for (int i = 0; i < messages; i++) {
                client.send(message(String.valueOf(i)));
            }
            assertThat(client.call(LocalClient.request(CpgMessages.LEAVE, 160).byteArray())
                            .getInt(16))
                    .isEqualTo(1);

            for (int i = 0; i < messages; i++) {
                final UnsafeBuffer event = client.event();
                assertThat(event.getStringWithoutLengthAscii(184, event.getInt(160)))
                        .isEqualTo(String.valueOf(i));
            }
            assertThat(client.event().getInt(176)).as("left").isEqualTo(1);
        }
    }

    /** An access to memory that a client has truncated would crash the JVM. */
    @Test
    @SuppressWarnings("JUnitMethodInvoked") // it repeats that test in another situation
    void shouldSurviveClientsThatTruncateTheirRings() throws Exception {
        for (int i = 0; i < 6; i++) {
            try (LocalClient client = connect("cmap")) {
                try (DirectoryStream<Path> files = Files.newDirectoryStream(client.directory())) {
                    for (final Path file : files) {
                        try (RandomAccessFile ring = new RandomAccessFile(file.toFile(), "rw")) {
                            ring.setLength(0);
                        }
                    }
                }
                client.send(get("totem.cluster_name"));
            }
        }
        shouldAnswerWhatStandsInTheConfiguration();
    }

    @Test
    void shouldOpenTheSocketForToolsAgainWhenItIsRemoved() throws Exception {
        cmapctl("-g", "totem.version");
        Files.delete(toolSocket());

        assertThat(cmapctl("-g", "totem.version").output()).contains("= 2");
    }

    @Test
    void shouldRefuseKeysThatWouldHaveNoEffect() throws Exception {
        assertThat(cmapctl("-s", "totem.token", "u32", "10000").errors()).contains("CS_ERR_ACCESS", "cfgtool -R");
        assertThat(cmapctl("-s", "quorum.expected_votes", "u32", "5").errors()).contains("quorumtool -e");
        assertThat(cmapctl("-s", "runtime.force_gather", "str", "yes").errors()).contains("CS_ERR_ACCESS");
        assertThat(cmapctl("-d", "quorum.provider").errors()).contains("CS_ERR_ACCESS");
        assertThat(cmapctl("-s", "logging.debug", "u8", "1").errors()).contains("CS_ERR_INVALID_PARAM");
        assertThat(cmapctl("-s", "uidgid.uid.7", "u32", "1").errors()).contains("CS_ERR_INVALID_PARAM");
    }

    @Test
    void shouldHaveTheAddressesOfMembersWhereCrmshLooksForThem() throws Exception {
        assertThat(cmapctl("-b", "runtime.totem.pg.mrp.srp.members").output())
                .contains("1.ip (str) = r(0) ip(127.0.0.1)");
    }

    @Test
    void shouldCountWhatTheRingDoes() throws Exception {
        final String counted = cmapctl("-m", "stats", "stats.srp.").output();

        for (final String key : List.of("orf_token_tx", "orf_token_rx", "memb_join_tx", "commit_entered", "mcast_tx")) {
            assertThat(counted).containsPattern(key + " .u64. = [1-9]");
        }
    }

    @Test
    @Timeout(60)
    void shouldMonitorQuorum() throws Exception {
        try (SocketChannel node = open(ToolProtocol.request("watch", List.of("quorumtool", "-m")))) {
            assertThat(next(Channels.newInputStream(node)).output())
                    .contains("Quorate:          Yes")
                    .endsWith("\n\n");
        }
    }

    @Test
    @Tag("full")
    void shouldWaitForAStalledClientUnlessItHoldsItsGroupBack() throws Exception {
        try (LocalClient patient = connect("cpg");
                LocalClient blocking = connect("cpg")) {
            flood(patient, "little", 20);
            flood(blocking, "much", 100);

            Waits.awaitUntil(() -> !Files.exists(blocking.directory()));

            assertThat(blocking.directory()).doesNotExist();
            for (int i = 0; i < 20; i++) {
                assertThat(patient.event().getInt(160)).isEqualTo(100_000);
            }
        }
    }

    @Test
    void shouldBearAStalledClientForAsLongAsAStalledHost() {
        assertThat(patienceWith("")).hasSeconds(10);
        assertThat(patienceWith("token: 30000")).hasSeconds(66);
        assertThat(patienceWith("token: 30000\nconsensus: 40000")).hasSeconds(70);
    }

    private static Duration patienceWith(final String keys) {
        final String next = textWith(keys);
        return Duration.ofNanos(
                new ServedConfiguration(ClusterConfig.fromText(next), WrittenKeys.of(next)).patienceNs());
    }

    private static String textWith(final String keys) {
        return text.replace("version: 2", "version: 2\n" + keys);
    }

    /** The token is raised while the client is connected, as by a reload. */
    @Test
    @Tag("slow")
    void shouldDeliverEverythingToAClientThatStallsForLessThanALongToken() throws Exception {
        final String next = textWith("token: 30000");
        try (LocalClient stalled = connect("cpg")) {
            configuration.change(ClusterConfig.fromText(next), WrittenKeys.of(next));
            final FutureTask<Void> sending = new FutureTask<>(() -> {
                flood(stalled, "stalled", 350);
                return null;
            });
            new Thread(sending).start();

            TimeUnit.SECONDS.sleep(25);

            assertThat(sending).as("the group is paused").isNotDone();
            assertThat(stalled.directory()).exists();
            for (int i = 0; i < 350; i++) {
                assertThat(stalled.event().getInt(160)).isEqualTo(100_000);
            }
            sending.get(30, TimeUnit.SECONDS);
        } finally {
            configuration.change(ClusterConfig.fromText(text), WrittenKeys.of(text));
        }
    }

    private static void flood(final LocalClient client, final String name, final int messages) throws Exception {
        final ByteGroup group = totemic.joinBytes(name, events -> {}, Runnable::run, 0)
                .toCompletableFuture()
                .get(30, TimeUnit.SECONDS);
        client.call(join(name));
        client.event();
        for (int i = 0; i < messages; i++) {
            awaitUntil(
                    () -> !(group.offer(new byte[100_000]).toCompletableFuture().get(30, TimeUnit.SECONDS)
                            instanceof SendResult.TryAgain));
        }
        group.leave();
    }

    @Test
    void shouldSendFromAZeroCopyBufferAndTakeNoOtherFile() throws Exception {
        final Path name = Path.of("/dev/shm/corosync_zerocopy-%06x"
                .formatted(ProcessHandle.current().pid()));
        final Path other = Files.writeString(directory.resolve("other"), "untouched");
        try (LocalClient client = connect("cpg")) {
            client.call(join("zero"));
            client.event();
            assertThat(client.call(allocate(other)).getInt(16)).isEqualTo(7);
            assertThat(client.call(allocate(Files.createSymbolicLink(name, other)))
                            .getInt(16))
                    .isEqualTo(11);
            assertThat(other).hasContent("untouched");
            Files.delete(name);
            try (RandomAccessFile buffer = new RandomAccessFile(name.toFile(), "rw")) {
                assertThat(client.call(allocate(name)).getInt(16)).isEqualTo(1);
                assertThat(name).doesNotExist();
                final byte[] send =
                        LocalClient.request(CpgMessages.ZERO_COPY_MULTICAST, 24).byteArray();
                buffer.seek(8);
                buffer.readFully(send, 16, 8);
                buffer.write(message("hello"));

                assertThat(client.call(send).getInt(16)).isEqualTo(1);
                assertThat(client.event().getStringWithoutLengthAscii(184, 5)).isEqualTo("hello");
                buffer.setLength(58);
                assertThat(client.call(send).getInt(16)).isEqualTo(7);
            }
        }
    }

    private static byte[] allocate(final Path file) {
        final UnsafeBuffer request = LocalClient.request(CpgMessages.ZERO_COPY_ALLOCATE, 152);
        request.putStringWithoutLengthAscii(24, file.toString());
        return request.byteArray();
    }

    private static LocalClient connect(final String service) throws Exception {
        for (int i = 0; i < 300; i++) {
            final LocalClient client = new LocalClient(PREFIX + service);
            if (client.errno() != TRY_AGAIN) {
                assertThat(client.errno()).isZero();
                return client;
            }
            client.close();
            TimeUnit.MILLISECONDS.sleep(100);
        }
        throw new IOException("no ring was formed");
    }

    private static byte[] get(final String key) {
        final UnsafeBuffer get = LocalClient.request(CmapMessages.GET, 288);
        get.putInt(16, key.length());
        get.putStringWithoutLengthAscii(24, key);
        get.putLong(280, 64);
        return get.byteArray();
    }

    private static byte[] join(final String group) {
        final UnsafeBuffer join = LocalClient.request(CpgMessages.JOIN, 168);
        join.putInt(16, group.length());
        join.putStringWithoutLengthAscii(24, group);
        join.putInt(152, PROCESS);
        return join.byteArray();
    }

    private static byte[] message(final String text) {
        final UnsafeBuffer message = LocalClient.request(CpgMessages.MULTICAST, 40 + text.length());
        message.putInt(32, text.length());
        message.putStringWithoutLengthAscii(40, text);
        return message.byteArray();
    }

    private static List<Path> ownDirectories() throws IOException {
        final List<Path> own = new ArrayList<>();
        try (DirectoryStream<Path> left = Files.newDirectoryStream(
                Host.SHARED_MEMORY, "qb-" + ProcessHandle.current().pid() + "-*")) {
            left.forEach(own::add);
        }
        return own;
    }

    private static int freeUdpPort() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
