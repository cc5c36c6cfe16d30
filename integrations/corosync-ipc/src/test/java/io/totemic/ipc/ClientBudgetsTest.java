/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.ConfigFactory;
import io.totemic.Totemic;
import io.totemic.TotemicSettings;
import io.totemic.cmap.core.CmapTracker;
import io.totemic.cmap.core.CmapType;
import io.totemic.config.ClusterConfig;
import io.totemic.config.WrittenKeys;
import io.totemic.ipc.core.CmapMessages;
import io.totemic.ipc.core.CpgMessages;
import io.totemic.ipc.linux.Host;
import io.totemic.ipc.linux.LocalClient;
import io.totemic.memory.ClientBudget;
import io.totemic.protocol.NodeId;
import io.totemic.spi.NodeServices;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.agrona.concurrent.UnsafeBuffer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A single node with a budget of 8 MiB, and clients that want more. */
@Timeout(120)
@Tag("full")
final class ClientBudgetsTest {

    private static final String PREFIX = "budget-" + ProcessHandle.current().pid() + "-";
    private static final int MIB = 1 << 20;
    private static final int OK = 1;
    private static final int TRY_AGAIN = 6;
    private static final int NO_MEMORY = 8;
    private static final int ERRNO_TRY_AGAIN = 11;
    private static final int PART_EVENT = 17;

    @TempDir
    static Path directory;

    private static ActorSystem<Void> system;
    private static ClientBudget budget;
    private static int lastProcess = 100;

    private final List<LocalClient> clients = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(Host.missing().isEmpty(), "needs Linux with glibc");
        final String text;
        try (DatagramSocket free = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            text = """
                    totem {
                        version: 2
                        secauth: off
                        interface {
                            mcastport: %d
                        }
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
                    """.formatted(free.getLocalPort(), directory);
        }
        final ClusterConfig config = ClusterConfig.fromText(text);
        system = ActorSystem.create(
                Behaviors.empty(),
                "budget",
                ConfigFactory.parseString("totemic.clients.budget = 8 MiB").withFallback(ConfigFactory.load()));
        final Totemic totemic = Totemic.get(system);
        totemic.start(TotemicSettings.of(config, NodeId.of(1)))
                .toCompletableFuture()
                .join();
        CorosyncClients.serve(
                        system,
                        totemic,
                        new ServedConfiguration(config, WrittenKeys.of(text)),
                        NodeControl.NONE,
                        PREFIX)
                .toCompletableFuture()
                .join();
        budget = NodeServices.of(totemic).journal().host().clients();
    }

    @AfterAll
    static void stop() {
        if (system != null) {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        }
    }

    @AfterEach
    void shouldGetEverythingBack() throws InterruptedException {
        clients.forEach(LocalClient::close);
        awaitUntil(() -> budget.usage().usedBytes() == 0);
    }

    @Test
    void shouldPassOnMessagesThatAreLongerThanTheBudget() throws Exception {
        final List<LocalClient> members = List.of(member("long"), member("long"), member("long"));
        final byte[] message = random(12 * MIB);
        final ExecutorService threads = Executors.newCachedThreadPool();
        try {
            final List<Future<List<byte[]>>> received = members.stream()
                    .map(member -> threads.submit(() -> receive(member, 3)))
                    .toList();
            final List<Future<Integer>> results = members.stream()
                    .map(member -> threads.submit(() -> send(member, message)))
                    .toList();

            for (int i = 0; i < members.size(); i++) {
                assertThat(results.get(i).get()).isEqualTo(OK);
                assertThat(received.get(i).get()).allMatch(each -> Arrays.equals(each, message));
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void shouldKeepAMessageThatFitsForASenderThatReadsLaterAndIsJoinedMeanwhile() throws Exception {
        final LocalClient sender = member("kept");
        final byte[] message = random(6 * MIB);
        assertThat(sendPart(sender, message, 0)).isEqualTo(OK);
        final LocalClient late = member("kept");

        assertThat(sendFrom(sender, message, CpgMessages.MESSAGE_MAX_BYTES)).isEqualTo(OK);

        assertThat(Arrays.equals(receive(late, 1).get(0), message)).isTrue();
        assertThat(budget.usage().usedBytes())
                .as("the sender's copy is the original")
                .isLessThan(7 * MIB);
        assertThat(Arrays.equals(receive(sender, 1).get(0), message)).isTrue();
    }

    @Test
    void shouldDeliverALongMessageBeforeItsSenderIsFinalized() throws Exception {
        final LocalClient sender = member("last");
        final LocalClient receiver = member("last");
        assertThat(send(sender, random(5 * MIB))).isEqualTo(OK);
        final CompletableFuture<Void> finalized = CompletableFuture.runAsync(() -> {
            try {
                sender.call(LocalClient.request(CpgMessages.FINALIZE, 16).byteArray());
                sender.close();
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        });

        assertThat(receive(receiver, 1).get(0)).hasSize(5 * MIB);
        finalized.get();
    }

    @Test
    void shouldRefuseASenderThatWouldWaitForItself() throws Exception {
        final long before = budget.usage().refusals();

        assertThat(send(member("deaf"), random(12 * MIB))).isEqualTo(NO_MEMORY);

        assertThat(budget.usage().refusals()).isGreaterThan(before);
    }

    @ParameterizedTest
    @ValueSource(ints = {CpgMessages.LOCAL_NODE, CpgMessages.LEAVE, CpgMessages.FINALIZE})
    void shouldAnswerACallThatStandsBehindMessagesOfAClientThatDoesNotRead(final int call) throws Exception {
        final LocalClient sender = member("unread");
        final UnsafeBuffer message = LocalClient.request(CpgMessages.MULTICAST, 40 + 200_000);
        message.putInt(32, 200_000);
        // The first ones come back into the client's own memory. Later ones wait when the node holds no more.
        long before = -1;
        for (int sent = 0; sent < 10 || budget.usage().usedBytes() > before; sent++) {
            before = budget.usage().usedBytes();
            sender.send(message.byteArray());
            Thread.sleep(50);
        }
        sender.send(message.byteArray());

        assertThat(sender.call(LocalClient.request(call, 168).byteArray()).getInt(16))
                .isEqualTo(OK);
    }

    @Test
    void shouldRefuseKeysUntilSomeAreDeletedButTakeSettings() throws Exception {
        final LocalClient client = connect("cmap");
        int keys = 0;
        for (final int bytes : List.of(16_000, 1)) {
            while (set(client, "own." + keys, CmapType.BINARY, bytes) == OK) {
                keys++;
            }
        }

        assertThat(set(client, "own.more", CmapType.BINARY, 1)).isEqualTo(NO_MEMORY);
        assertThat(set(client, "uidgid.gid.7", CmapType.U8, 1)).isEqualTo(OK);
        client.call(keyRequest(CmapMessages.DELETE, "uidgid.gid.7", 0).byteArray());
        for (int i = 0; i < keys; i++) {
            client.call(keyRequest(CmapMessages.DELETE, "own." + i, 0).byteArray());
        }
        assertThat(budget.usage().usedBytes()).isEqualTo(ClientChannel.PREPAID_BYTES);
    }

    @Test
    void shouldRefuseTrackersAndIteratorsOfOneClientAndNotOfTheNext() throws Exception {
        final LocalClient greedy = connect("cmap");
        final UnsafeBuffer track = keyRequest(CmapMessages.TRACK, "some.key", 0);
        track.putInt(280, CmapTracker.MODIFY);
        final byte[] iterate = keyRequest(CmapMessages.ITERATE, "nodelist.", 0).byteArray();

        for (final byte[] request : List.of(track.byteArray(), iterate)) {
            int result = OK;
            while (result == OK) {
                result = greedy.call(request).getInt(16);
            }
            assertThat(result).isEqualTo(NO_MEMORY);
            assertThat(connect("cmap").call(request).getInt(16)).isEqualTo(OK);
        }
    }

    @Test
    void shouldTellFurtherConnectionsToTryAgain() throws Exception {
        connect("cfg");
        do {
            clients.add(new LocalClient(PREFIX + "cfg"));
        } while (clients.get(clients.size() - 1).errno() == 0);

        assertThat(clients.get(clients.size() - 1).errno()).isEqualTo(ERRNO_TRY_AGAIN);
        // The first eight connections count as small requests, and the others have half of what those leave.
        assertThat(budget.usage().usedBytes()).isEqualTo(4 * MIB + MIB / 4);
    }

    private static byte[] random(final int length) {
        final byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    private static int set(final LocalClient client, final String key, final CmapType type, final int bytes)
            throws IOException {
        final UnsafeBuffer set = keyRequest(CmapMessages.SET, key, bytes);
        set.putLong(280, bytes);
        set.putByte(288, (byte) type.number());
        return client.call(set.byteArray()).getInt(16);
    }

    private static UnsafeBuffer keyRequest(final int id, final String key, final int moreBytes) {
        final UnsafeBuffer request = LocalClient.request(id, 296 + moreBytes);
        request.putInt(16, key.length());
        request.putStringWithoutLengthAscii(24, key);
        return request;
    }

    /** As a program does: a reader that the test machine has held up may cost its sender an attempt. */
    private static int send(final LocalClient client, final byte[] message) throws IOException {
        int result = TRY_AGAIN;
        while (result == TRY_AGAIN) {
            result = sendFrom(client, message, 0);
        }
        return result;
    }

    private static int sendFrom(final LocalClient client, final byte[] message, final int from) throws IOException {
        int result = OK;
        for (int at = from; at < message.length && result == OK; at += CpgMessages.MESSAGE_MAX_BYTES) {
            result = sendPart(client, message, at);
        }
        return result;
    }

    private static int sendPart(final LocalClient client, final byte[] message, final int at) throws IOException {
        final int length = Math.min(CpgMessages.MESSAGE_MAX_BYTES, message.length - at);
        final UnsafeBuffer part = LocalClient.request(CpgMessages.PART, 56 + length);
        part.putInt(32, message.length);
        part.putInt(40, length);
        part.putInt(48, at == 0 ? CpgMessages.FIRST_PART : at + length == message.length ? CpgMessages.LAST_PART : 2);
        part.putBytes(56, message, at, length);
        return client.call(part.byteArray()).getInt(16);
    }

    /** Puts long messages together as libcpg does. */
    private static List<byte[]> receive(final LocalClient client, final int count) throws IOException {
        final Map<Integer, ByteBuffer> begun = new HashMap<>();
        final List<byte[]> messages = new ArrayList<>();
        while (messages.size() < count) {
            final UnsafeBuffer event = client.event();
            if (event.getInt(0) == PART_EVENT) {
                if (event.getInt(192) == CpgMessages.FIRST_PART) {
                    begun.put(event.getInt(184), ByteBuffer.allocate(event.getInt(160)));
                }
                final ByteBuffer message = begun.get(event.getInt(184)).put(event.byteArray(), 200, event.getInt(168));
                if (event.getInt(192) == CpgMessages.LAST_PART) {
                    messages.add(begun.remove(event.getInt(184)).array());
                    assertThat(message.remaining()).isZero();
                }
            }
        }
        return messages;
    }

    private LocalClient member(final String group) throws Exception {
        final LocalClient client = connect("cpg");
        final UnsafeBuffer join = LocalClient.request(CpgMessages.JOIN, 168);
        join.putInt(16, group.length());
        join.putStringWithoutLengthAscii(24, group);
        join.putInt(152, ++lastProcess);
        assertThat(client.call(join.byteArray()).getInt(16)).isEqualTo(OK);
        return client;
    }

    private LocalClient connect(final String service) throws Exception {
        LocalClient client = new LocalClient(PREFIX + service);
        while (client.errno() == ERRNO_TRY_AGAIN) {
            client.close();
            Thread.sleep(50);
            client = new LocalClient(PREFIX + service);
        }
        clients.add(client);
        return client;
    }
}
