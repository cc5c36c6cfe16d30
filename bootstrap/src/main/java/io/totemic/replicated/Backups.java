/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.PayloadCodec;
import io.totemic.Replicas;
import io.totemic.annotation.InternalApi;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.core.StateLabel;
import io.totemic.replicated.core.Version;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Takes a backup from a running node: an ordered read of each durable state. */
@InternalApi
public final class Backups {

    private Backups() {}

    /**
     * A backup with all commands that were answered before this call, on whatever node. Blocks while it encodes the
     * states; the replicas continue meanwhile.
     *
     * @throws IOException if a state that is or may be durable cannot be read in time
     */
    public static Backup take(final Replicas replicas, final Duration timeout)
            throws IOException, InterruptedException {
        final long takenAtMs = System.currentTimeMillis();
        final long endNs = System.nanoTime() + timeout.toNanos();
        final Map<String, CompletableFuture<Supplier<List<byte[]>>>> reads = new TreeMap<>();
        for (final Replicas.Inspection replica : replicas.inspect()) {
            final Replicas.Status status = replica.status();
            if (replica.isDurable().orElse(true)) {
                reads.put(status.group(), replicas.export(status.group()));
            }
        }
        final List<Backup.State> states = new ArrayList<>();
        for (final var read : reads.entrySet()) {
            try {
                final List<byte[]> records = read.getValue()
                        .get(endNs - System.nanoTime(), TimeUnit.NANOSECONDS)
                        .get();
                states.add(new Backup.State(StateLabel.decode(records.get(0), Backup.LABEL_FORMAT), records.get(1)));
            } catch (final ExecutionException | TimeoutException e) {
                final String reason = e.getCause() == null
                        ? "no answer in time"
                        : e.getCause().getMessage();
                throw new IOException(
                        read.getKey() + " cannot be read: "
                                + replicas.reasonOf(read.getKey()).orElse(reason),
                        e);
            }
        }
        return new Backup(takenAtMs, states);
    }

    /** Called by the replica with the answer to its read. */
    static <S> void answer(
            final Replicas.Export export,
            final Answer<S> answer,
            final String group,
            final Version current,
            final PayloadCodec<S> codec) {
        if (answer instanceof Done<S> done && current.isKnown()) {
            final StateLabel label = Backup.labelOf(
                    group,
                    new Version(
                            done.place().life(), current.epoch(), done.place().index(), current.lineage()));
            export.records().complete(() -> List.of(label.encode(), codec.encode(done.result())));
        } else {
            export.records()
                    .completeExceptionally(
                            new IllegalStateException("the ring is changing, or the replica is overloaded"));
        }
    }
}
