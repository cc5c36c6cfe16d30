/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.protocol.NodeId;
import io.totemic.quorum.core.VoteQuorumSettings;
import io.totemic.totem.reload.ConfigurationFile;
import io.totemic.totem.reload.core.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The configuration file of one node, which outlives its incarnations. */
final class SimulatedFile {

    private static final int READ_NS = 30_000_000;

    /** One reading in this many takes longer than the other nodes wait. */
    private static final int HANGING_READINGS = 40;

    private static final long HANGING_NS = 12_000_000_000L;

    private final SimulatedScheduling scheduling;
    private final List<Runnable> hanging = new ArrayList<>();
    private VoteQuorumSettings quorum;
    private boolean isValid = true;
    private boolean isFaulty = true;
    private boolean isAbsent;

    SimulatedFile(final SimulatedScheduling scheduling, final VoteQuorumSettings quorum) {
        this.scheduling = scheduling;
        this.quorum = quorum;
    }

    /** The settings of votequorum that are in the file. */
    VoteQuorumSettings quorum() {
        return quorum;
    }

    /** An operator writes the votes of nodes 1, 2, ... */
    void write(final List<Integer> votes) {
        quorum = quorum.voting(listed(votes));
    }

    private static SortedMap<NodeId, Integer> listed(final List<Integer> votes) {
        final TreeMap<NodeId, Integer> listed = new TreeMap<>();
        for (int i = 0; i < votes.size(); i++) {
            if (votes.get(i) > 0) {
                listed.put(NodeId.of(i + 1), votes.get(i));
            }
        }
        return listed;
    }

    /** From now on the node has no file, and only starts with these settings. */
    void remove() {
        isAbsent = true;
    }

    /** The votes as they are proposed to all nodes. */
    String proposal() {
        final List<String> votes = new ArrayList<>();
        for (int id = 1; id <= quorum.votes().lastKey().value(); id++) {
            votes.add(String.valueOf(quorum.votes().getOrDefault(NodeId.of(id), 0)));
        }
        return String.join(",", votes);
    }

    /** An operator writes the file. */
    void write(final boolean newIsValid) {
        isValid = newIsValid;
    }

    /** No reading hangs from now on, and those that do are complete. */
    void heal() {
        isFaulty = false;
        hanging.forEach(Runnable::run);
        hanging.clear();
    }

    private static Reading readyFor(final SimulatedNode incarnation, final VoteQuorumSettings settings) {
        return new Reading.Ready(
                () -> incarnation.change(settings), settings.roster().toString());
    }

    /** The file as one incarnation reads it. */
    ConfigurationFile of(final SimulatedNode incarnation) {
        return new ConfigurationFile() {
            @Override
            public CompletionStage<Reading> read() {
                return later(incarnation, () -> isAbsent ? new Reading.NoFile() : readyFor(incarnation, quorum));
            }

            @Override
            public CompletionStage<Reading> read(final String proposal) {
                final List<Integer> votes =
                        Stream.of(proposal.split(",", -1)).map(Integer::valueOf).toList();
                return later(incarnation, () -> readyFor(incarnation, quorum.voting(listed(votes))));
            }
        };
    }

    private CompletionStage<Reading> later(final SimulatedNode incarnation, final Supplier<Reading> found) {
        final CompletableFuture<Reading> reading = new CompletableFuture<>();
        final Runnable complete = () -> incarnation.execute(() -> {
            reading.complete(isValid ? found.get() : new Reading.Refused("line 1 is wrong"));
            incarnation.wake();
        });
        if (isFaulty && scheduling.random().nextInt(HANGING_READINGS) == 0) {
            hanging.add(complete);
            scheduling.schedule(HANGING_NS, complete);
        } else {
            scheduling.schedule(scheduling.random().nextInt(READ_NS), complete);
        }
        return reading;
    }
}
