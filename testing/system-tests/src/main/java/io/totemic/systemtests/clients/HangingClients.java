/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.clients;

import io.totemic.client.TotemicClient;
import io.totemic.client.transport.TlsSocket;
import io.totemic.map.Entry;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.SharedMap;
import io.totemic.map.Subscription;
import io.totemic.queue.JobCounts;
import io.totemic.queue.Redelivery;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.systemtests.harness.Child;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Report;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The round of {@code bench budget} on keepers, and the process with its clients. Some clients fill topics, a map and a
 * queue. Others hang: in their handlers, as subscribers, in the middle of a scan, or before they read an answer.
 */
public final class HangingClients {
    private static final int TOPICS = 8;
    private static final int EVENTS = 100;
    private static final int EVENT_BYTES = 200_000;

    /** All topics together leave room for the map and the queue. */
    private static final long TOPIC_BYTES = 1_500_000;

    private static final int ENTRIES = 100;
    private static final int ENTRY_BYTES = 300_000;
    private static final int REWRITES = 8;
    private static final int DEAF_READERS = 30;
    private static final int JOB_ROUNDS = 12;
    private static final int JOBS_IN_ROUND = 20;
    private static final int JOB_BYTES = 1_000_000;
    private static final int HUNG_SLOTS = 512;
    private static final int POLL_MS = 200;
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final long LIMIT_S = 600;

    private final List<String> servers;
    private final TotemicClient healthy;
    private final TotemicClient hung;
    private final List<Socket> sockets = new ArrayList<>();
    private final Map<Integer, Place> lastEvents = new HashMap<>();
    private int waitingJobs;

    private HangingClients(final List<String> servers) {
        this.servers = servers;
        healthy = Credentials.builder(servers).timeout(PATIENCE).connect();
        hung = Credentials.builder(servers).timeout(PATIENCE).connect();
    }

    /** Plays the round with keepers that have this heap. */
    public static void playRound(final RingOptions options, final int heapMib, final Report report)
            throws IOException, InterruptedException {
        report.say("keepers, and clients that hang");
        try (KeeperRing ring = new KeeperRing(options).withHeap(heapMib)) {
            Credentials.create(ring.directory());
            ring.nodes().forEach(ring::startNode);
            ring.awaitReady();
            final List<String> command = Commands.java("-Xmx1g", HangingClients.class.getName());
            command.addAll(KeeperRing.servers(options));
            final NodeProcess clients = new NodeProcess(ring.nodes().size() + 1, command, ring.directory());
            try {
                report.say("%d events were published, beside subscribers that hang", ask(clients, "PUBLISH"));
                report.say("%d entries were written, beside scans and readers that hang", ask(clients, "REWRITE"));
                report.say("%d jobs were done, beside handlers that hang", ask(clients, "WORK"));
                report.say("a queue was refused after %d jobs, and a small map still grows", ask(clients, "FILL"));
                claimWhole(ring, clients, "full", report);
                for (final int node : ring.nodes()) {
                    ring.kill(node);
                }
                ring.nodes().forEach(ring::startNode);
                ring.awaitReady();
                claimWhole(ring, clients, "killed and started again", report);
            } finally {
                clients.beginToKill();
            }
            report.claim(ring.exceptions().isEmpty(), "no keeper has logged an exception %s", ring.exceptions());
        }
    }

    private static long ask(final NodeProcess clients, final String command) throws InterruptedException {
        clients.forget();
        clients.send(command);
        return clients.await("DONE", 0, LIMIT_S).number(0);
    }

    private static void claimWhole(final Ring ring, final NodeProcess clients, final String when, final Report report)
            throws InterruptedException {
        final long missing = ask(clients, "COUNT_MISSING");
        double heapMib = 0;
        for (final NodeProcess keeper : ring.processes()) {
            ScenarioFailure.unless(keeper.isAlive(), "keeper " + keeper.node() + " has ended" + keeper.lastOutput());
            heapMib = Math.max(heapMib, ClientsScenario.liveHeapMib(keeper));
        }
        report.claim(
                missing == 0,
                "%s: %d confirmed entries, jobs or last events are missing; heap in use %.0f MiB",
                when,
                missing,
                heapMib);
    }

    public static void main(final String[] arguments) throws Exception {
        final HangingClients clients = new HangingClients(List.of(arguments));
        Child.obeyAndEnd(words -> Child.report("DONE "
                + switch (words[0]) {
                    case "PUBLISH" -> clients.publish();
                    case "REWRITE" -> clients.rewrite();
                    case "WORK" -> clients.work();
                    case "FILL" -> clients.fill();
                    case "COUNT_MISSING" -> clients.countMissing();
                    default -> throw Child.unknown(words);
                }));
    }

    private static <T> T join(final CompletionStage<T> call) {
        return call.toCompletableFuture().join();
    }

    private Topic<byte[]> topic(final TotemicClient client, final int number) {
        return client.topic("topic " + number, byte[].class);
    }

    private long publish() {
        for (int number = 0; number < TOPICS; number++) {
            join(topic(healthy, number)
                    .setRetention(TopicSettings.of(byte[].class).withMaxBytes(TOPIC_BYTES)));
            topic(hung, number).subscribe(From.oldest(), "", (place, key, value) -> new CompletableFuture<>().join());
            for (int event = 0; event < EVENTS; event++) {
                lastEvents.put(number, join(topic(healthy, number).publish("key", new byte[EVENT_BYTES])));
            }
        }
        return TOPICS * EVENTS;
    }

    private SharedMap<Integer, byte[]> entries() {
        return healthy.map("entries", Integer.class, byte[].class);
    }

    private static byte[] valueOf(final int round) {
        return ByteBuffer.allocate(ENTRY_BYTES).putInt(round).array();
    }

    /** Each scan leaves a cursor at a state of which the next round replaces all entries. */
    private long rewrite() throws IOException, GeneralSecurityException {
        for (int round = 1; round <= REWRITES; round++) {
            for (int key = 0; key < ENTRIES; key++) {
                join(entries().put(key, valueOf(round)));
            }
            for (int reader = 0; reader < DEAF_READERS; reader++) {
                scanWithoutReading(URI.create(servers.get(reader % servers.size())));
            }
        }
        return REWRITES * ENTRIES;
    }

    private void scanWithoutReading(final URI server) throws IOException, GeneralSecurityException {
        final Socket socket = TlsSocket.trusting(Path.of(Credentials.CERTIFICATE))
                .getSocketFactory()
                .createSocket();
        sockets.add(socket);
        socket.setReceiveBufferSize(4_096);
        socket.setSoTimeout((int) PATIENCE.toMillis());
        socket.connect(new InetSocketAddress(server.getHost(), server.getPort()));
        final String body = "{\"map\":\"entries\"}";
        final String request = "POST /client/scan HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer "
                + Files.readString(Path.of(Credentials.TOKEN)) + "\r\nContent-Length: " + body.length() + "\r\n\r\n"
                + body;
        // The kernel takes the first answers, and the node must hold the next one.
        socket.getOutputStream().write(request.repeat(16).getBytes(StandardCharsets.UTF_8));
    }

    private long work() throws InterruptedException {
        final WorkQueue<byte[]> scans = healthy.queue("scans", byte[].class);
        hung.queue("scans", byte[].class)
                .consumeAsync(
                        HUNG_SLOTS,
                        Redelivery.DEFAULT.withAckWait(Duration.ofSeconds(2)).withMaxAttempts(100),
                        job -> new CompletableFuture<>());
        for (int round = 0; round < JOB_ROUNDS; round++) {
            for (int job = 0; job < JOBS_IN_ROUND; job++) {
                join(scans.put(new byte[JOB_BYTES]));
            }
            final Subscription consumer = scans.consume(JOBS_IN_ROUND, job -> {});
            while (!join(scans.counts()).equals(new JobCounts(0, 0, 0, 0))) {
                Thread.sleep(POLL_MS);
            }
            consumer.close();
        }
        return JOB_ROUNDS * JOBS_IN_ROUND;
    }

    private long fill() {
        try {
            while (true) {
                join(healthy.queue("exports", byte[].class).put(new byte[EVENT_BYTES]));
                waitingJobs++;
            }
        } catch (final CompletionException refused) {
            if (!(refused.getCause() instanceof NotDoneException notDone) || notDone.reason() != Reason.FULL) {
                throw refused;
            }
        }
        join(healthy.map("small", String.class, byte[].class).put("key", new byte[1_000]));
        return waitingJobs;
    }

    private long countMissing() throws InterruptedException {
        long missing = Math.abs(waitingJobs
                - join(healthy.queue("exports", byte[].class).counts()).ready());
        for (int key = 0; key < ENTRIES; key++) {
            final byte[] found = join(entries().get(key)).map(Entry::value).orElse(null);
            missing += Arrays.equals(found, valueOf(REWRITES)) ? 0 : 1;
        }
        for (int number = 0; number < TOPICS; number++) {
            final Place last = lastEvents.get(number);
            final CountDownLatch seen = new CountDownLatch(1);
            final Subscription reader = topic(healthy, number).subscribe(From.oldest(), "", (place, key, value) -> {
                if (place.equals(last)) {
                    seen.countDown();
                }
            });
            missing += seen.await(PATIENCE.toSeconds(), TimeUnit.SECONDS) ? 0 : 1;
            reader.close();
        }
        return missing;
    }
}
