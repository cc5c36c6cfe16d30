/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.NodeSet;
import io.totemic.spi.Cut;
import io.totemic.spi.NodeResources;
import io.totemic.spi.ReplicaCommand;
import io.totemic.spi.ReplicaRegistry;
import io.totemic.spi.StateTypes;
import io.totemic.storage.FileInventory;
import io.totemic.storage.RecordFiles;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/** One attempt to read all durable states of a cluster on one node. Never blocks. Called by one thread. */
public final class BackupAttempt implements AutoCloseable {

    private static final String NO_ANSWER = "no answer in time";

    /**
     * What the attempt has found. The last two lists have a sentence for each state.
     *
     * @param lacking the states that a whole backup must have
     * @param dormant the state machines that do not run, because the applications have stopped opening them. Only their
     *     own classes can read their files
     */
    public record Outcome(List<ReplicaCommand.Exported> states, List<String> lacking, List<String> dormant) {
        List<String> leftOut() {
            return Stream.concat(lacking.stream(), dormant.stream()).toList();
        }
    }

    private final ReplicaRegistry registry;
    private final CompletableFuture<FileInventory> inventory;
    private final List<ReplicaRegistry.Inspection> open;
    private final Map<String, CompletableFuture<ReplicaCommand.Exported>> reads;
    private final Cut cut = new Cut();
    private final Set<ReplicaCommand.Exported> kept = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Begins to read. */
    public BackupAttempt(final NodeResources resources) {
        registry = resources.registry();
        inventory = resources.inventory();
        open = registry.inspect();
        reads = registry.export(
                open.stream()
                        .filter(replica -> replica.isDurable().orElse(true))
                        .map(replica -> replica.status().group())
                        .toList(),
                cut);
    }

    /** Does not complete while a replica hangs. */
    public CompletableFuture<?> whenAnswered() {
        return CompletableFuture.allOf(Stream.concat(Stream.of(inventory), reads.values().stream())
                        .toArray(CompletableFuture<?>[]::new))
                .exceptionally(someFailure -> null);
    }

    /** The states that are ready go on without the others, so that a partial backup lacks only those that hang. */
    void cutNow() {
        cut.fix();
    }

    /** Judges the answers that have come so far. */
    public Outcome conclude() {
        final Outcome outcome = new Outcome(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        final Optional<String> unknown = failureOf(inventory);
        final FileInventory all = unknown.isEmpty() ? inventory.join() : FileInventory.EMPTY;
        reads.forEach((group, read) -> failureOf(read)
                .ifPresentOrElse(
                        reason -> onUnread(group, registry.reasonOf(group).orElse(reason), all, outcome),
                        () -> outcome.states.add(read.join())));
        unknown.ifPresent(
                reason -> outcome.lacking.add("it is not known which states the other nodes have: " + reason));
        addNotOpen(all, outcome);
        return outcome;
    }

    private static Optional<String> failureOf(final CompletableFuture<?> answer) {
        if (!answer.isDone()) {
            return Optional.of(NO_ANSWER);
        }
        return answer.handle((result, failure) -> Optional.ofNullable(failure)
                        .map(thrown -> thrown instanceof CompletionException ? thrown.getCause() : thrown)
                        .map(cause -> String.valueOf(cause.getMessage())))
                .join();
    }

    private static void onUnread(final String group, final String reason, final FileInventory all, final Outcome to) {
        final String file = RecordFiles.nameOf(group);
        if (isDormant(file, all)) {
            to.dormant.add(ofDormant(group));
        } else if (all.files().containsKey(file) || !reason.startsWith(Reasons.NEW)) {
            to.lacking.add(group + " cannot be read: " + reason);
        }
    }

    /** Whether this is the file of a state machine that is not open on most of the nodes that have stored it. */
    private static boolean isDormant(final String file, final FileInventory all) {
        final NodeSet holders = all.files().getOrDefault(file, NodeSet.EMPTY);
        final NodeSet running = holders.and(all.open().getOrDefault(file, NodeSet.EMPTY));
        return !StateTypes.mayBeKept(file) && !holders.isEmpty() && 2 * running.size() <= holders.size();
    }

    private static String ofDormant(final String name) {
        return "state machine " + name + " is left out, because most nodes do not run it. Its files stay on the nodes";
    }

    /** Adds what the members have, or may have, beside the durable states that are open on this node. */
    private void addNotOpen(final FileInventory all, final Outcome to) {
        final Map<String, NodeSet> files = new TreeMap<>(all.files());
        reads.keySet().forEach(group -> files.remove(RecordFiles.nameOf(group)));
        files.forEach((file, nodes) -> {
            if (isDormant(file, all)) {
                to.dormant.add(ofDormant(RecordFiles.titleOf(file).orElse(file)));
            } else {
                to.lacking.add(RecordFiles.titleOf(file).orElse("a state")
                        + " is not open on this node as a durable state, but its file " + file + " is on "
                        + Reasons.named(nodes));
            }
        });
        if (!all.silent().isEmpty()) {
            to.lacking.add(Reasons.named(all.silent()) + " did not tell which states are stored there");
        }
    }

    /** The states of this outcome outlast the attempt, and their new owner closes them. */
    void keep(final Outcome outcome) {
        kept.addAll(outcome.states);
    }

    @Override
    public void close() {
        for (final CompletableFuture<ReplicaCommand.Exported> read : reads.values()) {
            read.cancel(false);
            if (!read.isCompletedExceptionally() && !kept.contains(read.join())) {
                read.join().state().close();
            }
        }
    }
}
