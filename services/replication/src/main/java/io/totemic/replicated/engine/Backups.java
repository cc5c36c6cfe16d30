/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.memory.FrozenState;
import io.totemic.protocol.NodeSet;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.replicated.engine.core.Version;
import io.totemic.spi.NodeResources;
import io.totemic.spi.ReplicaCommand;
import io.totemic.spi.ReplicaRegistry;
import io.totemic.storage.FileInventory;
import io.totemic.storage.RecordFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Takes a backup from a running node: an ordered read of each durable state. */
public final class Backups {

    private static final int NAMED_MAX = 20;

    private Backups() {}

    /**
     * Begins a backup with all commands that were answered before this call, on whatever node. Blocks until it has read
     * the states; they are encoded later, while the replicas continue.
     *
     * @param mayBePartial whether to leave out the states that cannot be had, instead of failing
     * @throws IOException if a member has a durable state that cannot be read here in time; the message names them
     */
    public static BackupWriter take(final NodeResources resources, final Duration timeout, final boolean mayBePartial)
            throws IOException, InterruptedException {
        final long takenAtMs = System.currentTimeMillis();
        final long endNs = System.nanoTime() + timeout.toNanos();
        final CompletableFuture<FileInventory> inventory = resources.inventory();
        final List<ReplicaRegistry.Inspection> open = resources.registry().inspect();
        final Map<String, CompletableFuture<ReplicaCommand.Exported>> reads = new TreeMap<>();
        open.stream()
                .filter(replica -> replica.isDurable().orElse(true))
                .map(replica -> replica.status().group())
                .forEach(group -> reads.put(group, resources.registry().export(group)));
        final List<ReplicaCommand.Exported> states = new ArrayList<>();
        final List<String> lacking = new ArrayList<>();
        boolean isTaken = false;
        try {
            for (final var read : reads.entrySet()) {
                await(
                                read.getValue(),
                                endNs,
                                reason -> lacking.add(read.getKey() + " cannot be read: "
                                        + resources
                                                .registry()
                                                .reasonOf(read.getKey())
                                                .orElse(reason)))
                        .ifPresent(states::add);
            }
            await(
                            inventory,
                            endNs,
                            reason -> lacking.add("it is not known which states the other nodes have: " + reason))
                    .ifPresent(all -> lacking.addAll(notOpen(all, reads.keySet(), open)));
            if (!lacking.isEmpty() && (!mayBePartial || states.isEmpty())) {
                throw new IOException("the backup would be incomplete: " + summaryOf(lacking)
                        + ". Ask a node that is ready and has all durable states open"
                        + (states.isEmpty() ? "" : ", or allow a partial backup with --partial"));
            }
            isTaken = true;
            return new BackupWriter(takenAtMs, states, lacking);
        } finally {
            for (final CompletableFuture<ReplicaCommand.Exported> read : reads.values()) {
                read.cancel(false);
                if (!read.isCompletedExceptionally() && !(isTaken && states.contains(read.join()))) {
                    read.join().state().close();
                }
            }
        }
    }

    /** These findings as one text, of which only the first few are given in full. */
    public static String summaryOf(final List<String> lacking) {
        final int more = lacking.size() - NAMED_MAX;
        return String.join("; ", lacking.subList(0, Math.min(NAMED_MAX, lacking.size())))
                + (more > 0 ? "; and " + more + " more" : "");
    }

    private static <T> Optional<T> await(
            final CompletableFuture<T> answer, final long endNs, final Consumer<String> onFailure)
            throws InterruptedException {
        try {
            return Optional.of(answer.get(endNs - System.nanoTime(), TimeUnit.NANOSECONDS));
        } catch (final ExecutionException e) {
            onFailure.accept(e.getCause().getMessage());
        } catch (final TimeoutException e) {
            onFailure.accept("no answer in time");
        }
        return Optional.empty();
    }

    /** What the members have, or may have, beside the durable states that are open on this node. */
    private static List<String> notOpen(
            final FileInventory inventory, final Set<String> durable, final List<ReplicaRegistry.Inspection> open) {
        final List<String> lacking = new ArrayList<>();
        final Map<String, NodeSet> files = new TreeMap<>(inventory.files());
        durable.forEach(group -> files.remove(RecordFiles.nameOf(group)));
        files.forEach((file, nodes) -> lacking.add(RecordFiles.titleOf(file).orElse("a state")
                + " is not open on this node as a durable state, but its file " + file + " is on "
                + Reasons.named(nodes)));
        final Map<String, NodeSet> untold = new TreeMap<>(inventory.untold());
        open.forEach(replica -> untold.remove(replica.status().group()));
        untold.forEach((group, nodes) -> lacking.add(group + " is not open on this node, but on " + Reasons.named(nodes)
                + ", whose build does not tell whether it is durable"));
        if (!inventory.silent().isEmpty()) {
            lacking.add(Reasons.named(inventory.silent()) + " did not tell which states are stored there");
        }
        return lacking;
    }

    /** Called by the replica with the answer to its read. */
    static <S> void answer(
            final ReplicaCommand.Export export,
            final Answer<S> answer,
            final String group,
            final Version current,
            final StateMachine<S, ?, ?> machine,
            final ReplicaMemory<S> memory) {
        if (answer instanceof Done<S> done && current.isKnown()) {
            final StateLabel label = Backup.labelOf(
                    group,
                    new Version(
                            done.place().life(), current.epoch(), done.place().index(), current.lineage()));
            final FrozenState state = memory.freeze(InspectableMachine.forBackup(machine, done.result()), true);
            if (!export.records()
                    .complete(
                            new ReplicaCommand.Exported(label.encode(), state, memory.estimatedBytes(done.result())))) {
                state.close();
            }
        } else {
            export.records()
                    .completeExceptionally(
                            new IllegalStateException("the ring is changing, or the replica is overloaded"));
        }
    }
}
