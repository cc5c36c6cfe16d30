/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import io.totemic.config.ClusterConfig;
import io.totemic.membership.FileCondition;
import io.totemic.membership.StateFiles;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.quorum.RosterFile;
import io.totemic.quorum.core.Identity;
import io.totemic.replicated.core.ReplicaSet;
import io.totemic.replicated.core.StateLabel;
import io.totemic.storage.LifeStore;
import io.totemic.storage.LivesFile;
import io.totemic.storage.NodeFolder;
import io.totemic.storage.StoredState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and checks the files of one node id in a state directory, and changes nothing. */
public final class StateInspection {
    private final NodeFolder folder;
    private final List<String> lines = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    StateInspection(final NodeFolder folder, final Optional<ClusterConfig> config) throws IOException {
        this.folder = folder;
        final StateFiles files = StateFiles.in(folder.directory());
        final RosterFile file = new RosterFile(files, folder.node());
        final RosterFile.Found roster = file.read();
        lines.add("Node " + folder.node() + " in " + folder.directory() + (folder.isInUse() ? ", running" : ""));
        describe(file, roster);
        StoredState.checkedFiles(files, folder.node()).forEach(each -> describe(each.name(), each.condition(), ""));
        final LivesFile livesFile = new LivesFile(files, folder.node());
        final LivesFile.Found lives = livesFile.read();
        describe(
                livesFile.name(),
                lives.condition(),
                String.join(", ", lives.lives().keySet()));
        for (final Path path : folder.stateFiles()) {
            describe(DurableStateFile.read(path), roster.identity(), lives.lives());
        }
        final Optional<String> foreign = config.flatMap(known -> StoredState.foreignness(file, known));
        if (foreign.isPresent() && folder.stateFiles().isEmpty()) {
            lines.add(foreign.get() + ". The node sets it aside when it starts");
        } else if (foreign.isPresent()) {
            problems.add(
                    foreign.get() + ". " + StoredState.remedy(folder.directory().toString(), folder.node()));
        }
    }

    /** What is wrong with this directory for nodes of this configuration, each with its remedy. Blocks. */
    public static List<String> problemsOf(final Path directory, final ClusterConfig config) throws IOException {
        final List<String> all = new ArrayList<>();
        for (final NodeFolder folder : NodeFolder.allIn(directory)) {
            all.addAll(new StateInspection(folder, Optional.of(config)).problems);
        }
        return all;
    }

    private void describe(final RosterFile file, final RosterFile.Found roster) {
        final Identity identity = roster.identity();
        row(
                "cluster",
                identity.cluster().isKnown()
                        ? identity.cluster() + ", named '" + roster.clusterName() + "'"
                                + (identity.isSettled() ? "" : ", until all its nodes have met")
                        : "not known");
        if (roster.condition() == FileCondition.DAMAGED) {
            row(file.name(), "DAMAGED");
            problems.add(file + " " + roster.damage()
                    + ". The node has no vote until it has met a quorum or all other nodes");
        }
        roster.record()
                .ifPresent(record -> describe(
                        file.name(),
                        roster.condition(),
                        record.agreed()
                                + record.pledge()
                                        .map(pledge -> "; changing to " + pledge.roster())
                                        .orElse("")));
    }

    private void describe(final String name, final FileCondition condition, final String content) {
        final String detail = content.isEmpty() ? "" : ": " + content;
        switch (condition) {
            case ABSENT -> {}
            case UNCHECKED -> row(name, "without a checksum until the next start" + detail);
            case INTACT -> row(name, "intact" + detail);
            case DAMAGED -> {
                row(name, "DAMAGED");
                problems.add(folder.directory().resolve(name) + " is damaged. The node starts without it");
            }
        }
    }

    private void describe(final DurableStateFile file, final Identity identity, final Map<String, LifeStore.Life> lives)
            throws IOException {
        row(
                "state",
                (file.problem().isEmpty() ? "intact: " : "DAMAGED: ")
                        + file.label()
                                .map(StateInspection::summary)
                                .orElse(file.path().getFileName().toString())
                        + ", " + Files.size(file.path()) + " bytes");
        final NodeId writer = file.label().flatMap(StateLabel::node).orElse(folder.node());
        if (identity.isSettled() && file.cluster().isForeignTo(identity.cluster())) {
            problems.add(file.path() + " belongs to cluster " + file.cluster() + ", not to " + identity.cluster() + ". "
                    + StoredState.remedy(folder.directory().toString(), folder.node()));
        } else if (!file.problem().isEmpty()) {
            problems.add(file.path() + " " + file.problem() + ". The state must come from the other nodes");
        } else if (file.label()
                .map(label -> lives.get(label.group()))
                .filter(life -> RingId.isYounger(life.ringSeq(), file.epoch()))
                .isPresent()) {
            problems.add(file.path()
                    + " is older than a state that this node has had. The state must come from the other nodes");
        } else if (!writer.equals(folder.node())) {
            problems.add(file.path() + " is a copy from node " + writer + ". The state must come from the other nodes");
        }
    }

    private static String summary(final StateLabel label) {
        final ReplicaSet set = label.set();
        return label.group() + (label.isAdopted() ? ", adopted" : "")
                + (set.cluster().isKnown() ? ", of cluster " + set.cluster() : "")
                + (set.nodes().isEmpty() ? "" : ", on nodes " + set.nodes()) + ", format " + label.format();
    }

    private void row(final String name, final String text) {
        lines.add(String.format("  %-12s %s", name, text));
    }

    List<String> lines() {
        return lines;
    }

    List<String> problems() {
        return problems;
    }
}
