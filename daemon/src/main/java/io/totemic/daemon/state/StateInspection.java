/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import io.totemic.config.ClusterConfig;
import io.totemic.daemon.host.HostReset;
import io.totemic.membership.FileCondition;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.quorum.RosterFile;
import io.totemic.quorum.core.Identity;
import io.totemic.quorum.core.RosterRecord;
import io.totemic.quorum.core.StartRehearsal;
import io.totemic.quorum.core.VoteQuorumSettings;
import io.totemic.replicated.engine.core.ReplicaSet;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.settings.NodeSettings;
import io.totemic.storage.LifeStore;
import io.totemic.storage.LivesFile;
import io.totemic.storage.MigratedFiles;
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
    private final MigratedFiles files;
    private final List<String> lines = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /** A corosync.conf, and where it is. */
    public record ConfigFile(Path path, ClusterConfig config) {}

    StateInspection(final NodeFolder folder, final Optional<ConfigFile> configFile) throws IOException {
        this.folder = folder;
        files = MigratedFiles.in(folder.directory());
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
            describe(DurableStateFile.read(path, folder.node(), folder.isInUse()), roster.identity(), lives.lives());
        }
        final Optional<String> foreign = configFile.flatMap(known -> StoredState.foreignness(file, known.config()));
        if (foreign.isPresent() && folder.stateFiles().isEmpty()) {
            notes.add(foreign.get() + ". The node sets it aside when it starts");
        } else if (foreign.isPresent()) {
            problems.add(
                    foreign.get() + ". " + StoredState.remedy(folder.directory().toString(), folder.node()));
        } else if (configFile.isPresent() && roster.record().isPresent()) {
            compare(
                    roster.record().get().of(roster.identity()),
                    configFile.get(),
                    !folder.stateFiles().isEmpty() || !lives.lives().isEmpty());
        }
    }

    /** Says what becomes of the stored roster when all nodes of the file start with it. */
    private void compare(final RosterRecord stored, final ConfigFile file, final boolean hasData) throws IOException {
        final VoteQuorumSettings settings = NodeSettings.quorumSettings(file.config(), folder.node());
        if (!settings.hasProvider() || !settings.votes().containsKey(folder.node())) {
            return;
        }
        final Optional<String> reset = HostReset.foresee(file.path(), folder);
        final Optional<String> obstacle = StartRehearsal.obstacle(settings, stored, hasData);
        if (reset.isPresent()) {
            notes.add("This host was reset (" + reset.get()
                    + "). The service corosync sets the roster aside when it starts");
        } else if (obstacle.isPresent()) {
            problems.add(obstacle.get());
        } else if (!settings.roster().equals(stored.agreed())) {
            notes.add("The configuration file has " + settings.roster() + ", and the stored roster has "
                    + stored.agreed() + ". No command is needed: start all nodes of the file");
        }
    }

    /** Inspects the files of each node id in this directory, for nodes of this configuration. Blocks. */
    public static List<StateInspection> allIn(final Path directory, final ConfigFile config) throws IOException {
        final List<StateInspection> all = new ArrayList<>();
        for (final NodeFolder folder : NodeFolder.allIn(directory)) {
            all.add(new StateInspection(folder, Optional.of(config)));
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
            case INTACT ->
                row(name, (files.isOld(name) ? "without a checksum until the next start" : "intact") + detail);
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
        return label.group()
                + (label.isAdopted() ? ", adopted" : "")
                + (set.cluster().isKnown() ? ", of cluster " + set.cluster() : "")
                + (set.nodes().isEmpty() ? "" : ", on nodes " + set.nodes());
    }

    private void row(final String name, final String text) {
        lines.add(String.format("  %-12s %s", name, text));
    }

    List<String> lines() {
        return lines;
    }

    /** Where the files do not fit the configuration, but the node needs no help with that. */
    public List<String> notes() {
        return notes;
    }

    /** What is wrong, each with its remedy. */
    public List<String> problems() {
        return problems;
    }
}
