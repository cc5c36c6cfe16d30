/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.people;

import com.typesafe.config.ConfigFactory;
import io.totemic.Totemic;
import io.totemic.config.ClusterConfig;
import io.totemic.daemon.logging.NodeLogging;
import io.totemic.management.ManagementServer;
import io.totemic.management.ManagementSettings;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Snapshot;
import io.totemic.systemtests.harness.Child;
import io.totemic.systemtests.harness.CorosyncConf;
import java.io.File;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A child of {@link BackupScenario} with one large durable map. Write number n goes to the key n modulo the number of
 * entries, and its value follows from n. So a restored map shows which writes it has, and whether they are whole.
 */
public final class Archive {

    /** With what a map counts beside it, an entry has a little less than 64 KiB. */
    static final int VALUE_BYTES = 64 * 1024 - 256;

    private static final int WRITES_UNDER_WAY = 16;
    private static final long LOAD_PAUSE_MS = 10;

    private final ReplicatedMap<Integer, byte[]> map;
    private final int entries;
    private final AtomicLong confirmed = new AtomicLong();

    private Archive(final ReplicatedMap<Integer, byte[]> map, final int entries) {
        this.map = map;
        this.entries = entries;
    }

    /** The arguments are a file with HOCON, the number of entries, the HTTP port, and the file of the token. */
    public static void main(final String[] arguments) throws Exception {
        NodeLogging.configure(
                ClusterConfig.fromText(new CorosyncConf(1, node -> "127.0.0.1").toString())
                        .logging(),
                System.err);
        final Totemic totemic = Totemic.get(ActorSystem.create(
                Behaviors.empty(), "archive", ConfigFactory.load(ConfigFactory.parseFile(new File(arguments[0])))));
        totemic.start().toCompletableFuture().join();
        final Archive archive = new Archive(
                ReplicatedMap.open(
                        totemic,
                        "files",
                        MapSettings.of(Integer.class, byte[].class)
                                .withLimitBytes(1 << 30)
                                .withTimeout(Duration.ofMinutes(3))),
                Integer.parseInt(arguments[1]));
        ManagementServer.serve(
                totemic,
                ManagementSettings.at("127.0.0.1", Integer.parseInt(arguments[2]))
                        .withTokenFile(Path.of(arguments[3])));
        Child.obey(words -> Child.report("SAID " + archive.answer(words)));
        System.exit(0);
    }

    private long answer(final String[] words) {
        return switch (words[0]) {
            case "FILL" -> fill();
            case "CONFIRMED" -> confirmed.get();
            case "CHECK" -> countIntact(Long.parseLong(words[1]));
            default -> throw Child.unknown(words);
        };
    }

    private static byte[] valueOf(final long number) {
        final byte[] value = new byte[VALUE_BYTES];
        new SplittableRandom(number).nextBytes(value);
        return ByteBuffer.wrap(value).putLong(number).array();
    }

    private CompletableFuture<?> write(final long number) {
        return map.put((int) (number % entries), valueOf(number)).toCompletableFuture();
    }

    /** Writes each entry, and from then on one after the other again. */
    private long fill() {
        final ArrayDeque<CompletableFuture<?>> underWay = new ArrayDeque<>();
        for (int number = 0; number < entries; number++) {
            underWay.addLast(write(number));
            if (underWay.size() == WRITES_UNDER_WAY) {
                underWay.removeFirst().join();
            }
        }
        underWay.forEach(CompletableFuture::join);
        confirmed.set(entries);
        final Runnable load = () -> {
            write(confirmed.get()).join();
            confirmed.incrementAndGet();
        };
        final var _ = Executors.newSingleThreadScheduledExecutor()
                .scheduleAtFixedRate(load, 0, LOAD_PAUSE_MS, TimeUnit.MILLISECONDS);
        return entries;
    }

    /** How many entries are whole, and at least as recent as the first so many writes have made them. */
    private long countIntact(final long writes) {
        final Snapshot<Integer, byte[]> restored =
                map.read().toCompletableFuture().join();
        return IntStream.range(0, entries)
                .filter(key -> restored.get(key)
                        .filter(entry -> {
                            final long number = ByteBuffer.wrap(entry.value()).getLong();
                            return number % entries == key
                                    && number >= writes - entries
                                    && Arrays.equals(entry.value(), valueOf(number));
                        })
                        .isPresent())
                .count();
    }
}
