/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import com.fasterxml.jackson.databind.JsonNode;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.Traffic;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Datagrams that no node has sent arrive at a ring of our own. The simulator and {@code fuzz} try far more of them;
 * here they go through real sockets and Aeron.
 */
@Command(
        name = "hostile",
        description =
                "Sends noise and mutated Aeron frames to the ports of a ring of its own, which must stay as it is.")
final class HostileScenario extends Scenario {

    private static final int NODES = 3;
    private static final int RESTARTED = 2;
    private static final long RECORDING_MS = 2_000;
    private static final int LONGEST_BYTES = 1_400;
    private static final int DATA_HEADER_BYTES = 32;
    private static final int SETUP_BYTES = 40;
    private static final short TYPE_DATA = 1;
    private static final short TYPE_SETUP = 5;
    private static final int DATAGRAMS_PER_PAUSE = 20;

    @Mixin
    private RingOptions options;

    @Option(
            names = "--seconds",
            defaultValue = "10",
            description = "How long datagrams are sent; by default ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(
            names = "--replay",
            description = "Encrypts the ring, and sends recorded frames of it too, whole and damaged.")
    private boolean isReplaying;

    @Option(
            names = "--noise-threads",
            defaultValue = "1",
            description = "With --replay: how many threads send noise beside it, each as fast as it can. A ring is"
                    + " starved by many. By default ${DEFAULT-VALUE}.")
    private int noiseThreads;

    @Option(names = "--seed", defaultValue = "1", description = "Of the noise; by default ${DEFAULT-VALUE}.")
    private long seed;

    @Override
    protected String title() {
        return "Hostile datagrams" + (isReplaying ? " and replayed frames" : "") + " for " + seconds + " s, " + NODES
                + " members, seed " + seed;
    }

    @Override
    protected void run() throws Exception {
        try (Ring ring = new Ring(isReplaying ? options.encrypted() : options, NODES).withMembers()) {
            final Traffic traffic = new Traffic(ring, report());
            traffic.write(500, 200);
            final List<byte[]> recorded = isReplaying ? recordAroundRestart(ring, traffic) : List.of();
            final String before = ring.awaitMembers().ringId();
            final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
            final List<Thread> noise = new ArrayList<>();
            for (int thread = 0; thread < (isReplaying ? noiseThreads : 1); thread++) {
                final Random random = new Random(seed + thread);
                noise.add(new Thread(() -> sendNoise(random, endNs), "noise"));
            }
            noise.forEach(Thread::start);
            if (isReplaying) {
                replay(ring, recorded, endNs);
            }
            for (final Thread thread : noise) {
                thread.join();
            }
            final String after = ring.awaitMembers().ringId();
            if (noiseThreads > 1) {
                report().say("ring %s before, ring %s after", before, after);
            } else {
                report().claim(after.equals(before), "ring %s before, ring %s after", before, after);
            }
            traffic.claimDelivered();
            traffic.claimNoFaults();
            report().claim(ring.exceptions().isEmpty(), "exceptions in the logs: %s", ring.exceptions());
            for (final NodeProcess process : ring.processes()) {
                claimCounted(ring, process);
            }
        }
    }

    private void claimCounted(final Ring ring, final NodeProcess process) throws IOException, InterruptedException {
        final JsonNode drops = ring.get(process.node(), "/cluster/drops");
        final long malformed = process.ask("COUNTERS", "COUNTERS").number(2);
        report().claim(
                        isReplaying
                                ? drops.path("byKind").path("replay").asLong() > 0
                                : malformed + drops.path("dropped").asLong() > 0,
                        "node %d has counted %d malformed datagrams, and dropped %s",
                        process.node(),
                        malformed,
                        drops.path("byKind"));
    }

    /** Frames of all nodes, from before and after one of them is killed and started again. */
    private List<byte[]> recordAroundRestart(final Ring ring, final Traffic traffic) throws Exception {
        final List<byte[]> recorded = record(ring, "before");
        ring.kill(RESTARTED);
        ring.awaitMembers();
        ring.startMember(RESTARTED);
        ring.awaitMembers();
        traffic.write(List.of(RESTARTED), 500, 200);
        recorded.addAll(record(ring, "after"));
        report().say("%d frames recorded", recorded.size());
        return recorded;
    }

    private static List<byte[]> record(final Ring ring, final String name) throws Exception {
        ring.processes().forEach(process -> process.send("RECORD"));
        Thread.sleep(RECORDING_MS);
        final List<byte[]> recorded = new ArrayList<>();
        for (final NodeProcess process : ring.processes()) {
            final Path file = ring.directory().resolve("frames-" + name + "-" + process.node());
            final long count = process.ask("END-RECORD " + file, "RECORDED").number(0);
            try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
                for (long each = 0; each < count; each++) {
                    final byte[] envelope = in.readNBytes(in.readInt());
                    if (envelope.length <= LONGEST_BYTES) {
                        recorded.add(envelope);
                    }
                }
            }
        }
        return recorded;
    }

    private void replay(final Ring ring, final List<byte[]> recorded, final long endNs) {
        final Random random = new Random(seed);
        final List<Impersonator> peers = new ArrayList<>();
        try {
            for (final int victim : ring.nodes()) {
                peers.add(new Impersonator(victim % NODES + 1, victim, options.port(), ring.directory()));
            }
            while (System.nanoTime() - endNs < 0) {
                for (final Impersonator peer : peers) {
                    final byte[] envelope = recorded.get(random.nextInt(recorded.size()));
                    peer.send(random.nextBoolean() ? envelope : mutated(random, envelope.clone()));
                }
            }
        } finally {
            peers.forEach(Impersonator::close);
        }
    }

    private void sendNoise(final Random random, final long endNs) {
        try (DatagramSocket socket = new DatagramSocket()) {
            for (long sent = 0; System.nanoTime() - endNs < 0; sent++) {
                final byte[] bytes = datagram(random);
                final InetAddress target = InetAddress.getByName(Hosts.LOOPBACK.address(1 + (int) (sent % NODES)));
                socket.send(new DatagramPacket(bytes, bytes.length, target, options.port()));
                if (!isReplaying && sent % DATAGRAMS_PER_PAUSE == 0) {
                    Thread.sleep(1);
                }
            }
        } catch (final IOException failure) {
            throw new UncheckedIOException("noise cannot be sent", failure);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Noise, or something that begins like a frame of Aeron. */
    private static byte[] datagram(final Random random) {
        final int kind = random.nextInt(4);
        if (kind == 0) {
            return noise(random, random.nextInt(LONGEST_BYTES));
        }
        if (kind == 1) {
            return mutated(random, setup(random));
        }
        return kind == 2 ? data(random) : mutated(random, data(random));
    }

    private static byte[] noise(final Random random, final int length) {
        final byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    /** A data frame of one of our streams with a payload of noise. */
    private static byte[] data(final Random random) {
        final int length = DATA_HEADER_BYTES + 32 * random.nextInt((LONGEST_BYTES - DATA_HEADER_BYTES) / 32);
        final byte[] bytes = noise(random, length);
        header(bytes, (byte) 0xC0, TYPE_DATA)
                .putInt(32 * random.nextInt(100))
                .putInt(random.nextInt(8))
                .putInt(1 + random.nextInt(2))
                .putInt(random.nextInt(8));
        return bytes;
    }

    /** A frame that asks the receiver to make an image of a stream. */
    private static byte[] setup(final Random random) {
        final byte[] bytes = new byte[SETUP_BYTES];
        final int termId = random.nextInt(8);
        header(bytes, (byte) 0, TYPE_SETUP)
                .putInt(0)
                .putInt(random.nextInt(8))
                .putInt(1 + random.nextInt(2))
                .putInt(termId)
                .putInt(termId)
                .putInt(64 * 1024)
                .putInt(1408)
                .putInt(0);
        return bytes;
    }

    private static ByteBuffer header(final byte[] bytes, final byte flags, final short type) {
        return ByteBuffer.wrap(bytes)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(bytes.length)
                .put((byte) 0)
                .put(flags)
                .putShort(type);
    }

    /** With one byte wrong, and cut off somewhere. */
    private static byte[] mutated(final Random random, final byte[] bytes) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        return Arrays.copyOf(bytes, 1 + random.nextInt(bytes.length));
    }
}
