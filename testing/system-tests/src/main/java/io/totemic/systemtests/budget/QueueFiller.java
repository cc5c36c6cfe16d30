/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.budget;

import io.totemic.embedded.EmbeddedNode;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.queue.WorkQueue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Puts numbered jobs, which nobody consumes, into two queues in turn. */
final class QueueFiller implements Filler {
    private static final int QUEUES = 2;

    private final Input input;
    private final int self;
    private final Path directory;
    private final List<WorkQueue<byte[]>> queues;

    QueueFiller(final Input input, final EmbeddedNode node, final Path directory) {
        this.input = input;
        this.directory = directory;
        self = node.totemic().self().value();
        queues = IntStream.range(0, QUEUES)
                .mapToObj(i -> node.queue(input + " " + i, byte[].class))
                .toList();
    }

    /** Repeats a call that may be repeated until it is made. Empty if it is refused with {@code FULL}. */
    private static Optional<Boolean> made(final Supplier<CompletionStage<Boolean>> call) {
        while (true) {
            try {
                return Optional.of(call.get().toCompletableFuture().join());
            } catch (final CompletionException failure) {
                if (!(failure.getCause() instanceof NotDoneException notDone) || notDone.reason() == Reason.REFUSED) {
                    throw failure;
                }
                if (notDone.reason() == Reason.FULL) {
                    return Optional.empty();
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
            }
        }
    }

    private Optional<Boolean> put(final int number, final int bytes) {
        return made(() -> queues.get(number % QUEUES).put(self + "/" + number, new byte[bytes]));
    }

    private Path confirmedFile() {
        return directory.resolve("confirmed-" + input + "-" + self);
    }

    private int confirmed() {
        try {
            return Files.exists(confirmedFile()) ? Integer.parseInt(Files.readString(confirmedFile())) : 0;
        } catch (final IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public long fill() throws IOException {
        int jobs = 0;
        while (put(jobs, input.valueBytes).isPresent()) {
            jobs++;
        }
        Files.writeString(confirmedFile(), String.valueOf(jobs));
        return jobs;
    }

    /** Of the jobs of this node. A job is there if its id is taken. */
    @Override
    public long countMissing() {
        return IntStream.range(0, confirmed())
                .filter(number -> put(number, 0).orElse(true))
                .count();
    }

    /** The job after the last confirmed one may be there too. */
    @Override
    public void empty() {
        IntStream.rangeClosed(0, confirmed())
                .forEach(number -> made(() -> queues.get(number % QUEUES).cancel(self + "/" + number)));
    }
}
