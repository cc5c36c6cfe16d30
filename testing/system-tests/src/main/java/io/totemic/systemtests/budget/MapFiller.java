/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.budget;

import io.totemic.embedded.EmbeddedNode;
import io.totemic.map.Entry;
import io.totemic.map.Lifetime;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Snapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Writes numbered entries to durable maps in turn, without waiting for answers. */
final class MapFiller implements Filler {
    private final Input input;
    private final int self;
    private final Path directory;
    private final List<ReplicatedMap<String, byte[]>> maps;

    MapFiller(final Input input, final EmbeddedNode node, final Path directory) {
        this.input = input;
        this.directory = directory;
        self = node.totemic().self().value();
        maps = IntStream.range(0, input.maps)
                .mapToObj(i -> node.map(input + " " + i, String.class, byte[].class))
                .toList();
    }

    private String keyOf(final int node, final int number) {
        return node + "/" + number + "k".repeat(input.keyPadding);
    }

    private byte[] valueOf(final int number) {
        return ByteBuffer.allocate(input.valueBytes).putInt(number).array();
    }

    private Path confirmedTo(final int node) {
        return directory.resolve("confirmed-" + input + "-" + node);
    }

    private CompletionStage<?> put(final int number) {
        final ReplicatedMap<String, byte[]> map = maps.get(number % maps.size());
        return input == Input.TIMED_ENTRIES
                ? map.put(keyOf(self, number), valueOf(number), Lifetime.ttl(Duration.ofHours(1)))
                : map.put(keyOf(self, number), valueOf(number));
    }

    private static Reason reasonOf(final Throwable failure) {
        return ((NotDoneException) (failure instanceof CompletionException ? failure.getCause() : failure)).reason();
    }

    @Override
    public long fill() throws InterruptedException, IOException {
        final BitSet confirmed = new BitSet();
        final AtomicBoolean isFull = new AtomicBoolean();
        final AtomicInteger open = new AtomicInteger();
        for (int next = 0; !isFull.get(); next++) {
            final int number = next;
            open.incrementAndGet();
            final var write = put(number).toCompletableFuture();
            final boolean isRefusedAtOnce = write.isCompletedExceptionally();
            final CompletionStage<?> answer = write;
            answer.whenComplete((version, failure) -> {
                if (failure == null) {
                    synchronized (confirmed) {
                        confirmed.set(number);
                    }
                } else if (reasonOf(failure) == Reason.FULL) {
                    isFull.set(true);
                }
                open.decrementAndGet();
            });
            if (isRefusedAtOnce) {
                Thread.sleep(PAUSE_MS);
            }
        }
        while (open.get() > 0) {
            Thread.sleep(PAUSE_MS);
        }
        Files.write(confirmedTo(self), confirmed.toByteArray());
        return confirmed.cardinality();
    }

    private BitSet readConfirmed(final int node) throws IOException {
        return Files.exists(confirmedTo(node)) ? BitSet.valueOf(Files.readAllBytes(confirmedTo(node))) : new BitSet();
    }

    @Override
    public void rewrite() throws IOException {
        final ArrayDeque<CompletionStage<?>> open = new ArrayDeque<>();
        final int openMax = Math.max(1, Math.min(1_000, 1_000_000 / (input.valueBytes + input.keyPadding)));
        for (final int number : readConfirmed(self).stream().toArray()) {
            open.add(put(number).exceptionally(failure -> {
                if (reasonOf(failure) == Reason.FULL) {
                    throw new IllegalStateException("a value of the same size was refused", failure);
                }
                return null;
            }));
            if (open.size() >= openMax) {
                open.remove().toCompletableFuture().join();
            }
        }
        open.forEach(write -> write.toCompletableFuture().join());
    }

    @Override
    public long countMissing() throws IOException {
        final List<Snapshot<String, byte[]>> read = maps.stream()
                .map(map -> map.read().toCompletableFuture().join())
                .toList();
        long missing = 0;
        for (final int node : BudgetScenario.FIRST_NODES) {
            missing += readConfirmed(node).stream()
                    .filter(number -> !Arrays.equals(
                            read.get(number % maps.size())
                                    .get(keyOf(node, number))
                                    .map(Entry::value)
                                    .orElse(null),
                            valueOf(number)))
                    .count();
        }
        return missing;
    }

    @Override
    public void empty() {
        for (int i = 0; i < maps.size(); i++) {
            if (i % BudgetScenario.FOURTH + 1 == self) {
                clear(maps.get(i));
            }
        }
    }

    /** On a busy host, one call may not get through all entries within its timeout. */
    private static void clear(final ReplicatedMap<String, byte[]> map) {
        final int before = map.local().size();
        try {
            map.asMap().clear();
        } catch (final NotDoneException unfinished) {
            if (unfinished.reason() == Reason.FULL || map.local().size() >= before) {
                throw unfinished;
            }
            clear(map);
        }
    }
}
