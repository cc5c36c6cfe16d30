/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.Shown;
import io.totemic.replicated.engine.core.Replica;
import io.totemic.replicated.engine.core.ReplicaEffect;
import io.totemic.replicated.engine.core.Shortage;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;

/** Explains to people why a replica does not serve. */
record Reasons(String group, NodeSet configured, int waitingBytesMax, Optional<Path> stray, Optional<Path> file) {

    static final String NO_PROVIDER =
            "the cluster has no quorum provider, so each part of a partition would continue by itself: set provider:"
                    + " corosync_votequorum in section quorum";

    static final String NOT_STORED_HERE = "the state is durable, but this replica is not set to store it";
    static final String NEW = "it is new, and begins when all nodes have opened it: ";
    static final String DISKS_BEHIND = "too many commands are already waiting for the disks of a majority";
    static final String ASIDE = "this replica did not respond in time, so the others continue without it for now";

    /** Why a client should try again; empty for other refusals. */
    String of(final ReplicaEffect.Refusal refusal, final Replica core) {
        return switch (refusal) {
            case NO_CAPACITY -> waitingBytesMax + " bytes of commands are already waiting to be sent";
            case FORGOTTEN -> ofShortage(core);
            case RING_CHANGED -> "the ring changed while the read was in progress";
            case ASIDE -> ASIDE;
            case UNKNOWN, NOT_QUORATE, NO_PROVIDER -> "";
        };
    }

    /** Why the replica does not serve; empty if it does. */
    String ofStanding(final Replica core) {
        return switch (core.standing()) {
            case SERVING -> "";
            case CATCHING_UP -> ofCatchingUp(core);
            case FORGOTTEN -> ofShortage(core);
            case BETWEEN_RINGS -> "ring " + core.ring() + " has ended";
            case SUSPENDED -> {
                if (!core.hasProvider()) {
                    yield NO_PROVIDER;
                }
                final RingId ring = core.ring();
                yield ring == null ? "the node is not on a ring yet" : "there is no quorum on ring " + ring;
            }
        };
    }

    private String ofShortage(final Replica core) {
        if (core.rounds().lacksOnlyARing()) {
            return "the replicas that have returned count again on the next ring, which they are asking for";
        }
        final NodeSet away = awaitedNodes(core);
        if (!away.isEmpty()) {
            return NEW + has(away) + " not joined the cluster yet";
        }
        return core.awaitedOpeners().isEmpty()
                ? of(core.shortage())
                : NEW + has(core.awaitedOpeners()) + " not, or its replica refuses";
    }

    /** Whether the replica only waits for the others at the first start of its state, which is no reason to warn. */
    boolean isFirstStart(final Replica core) {
        return !core.awaitedOpeners().isEmpty() || !awaitedNodes(core).isEmpty() || core.awaitsDisksOfKeepers();
    }

    /** The nodes outside the ring that a new state waits for, once all nodes on the ring have opened it. */
    private NodeSet awaitedNodes(final Replica core) {
        final Shortage shortage = core.shortage();
        if (!core.isNew()
                || shortage == null
                || stray.isPresent()
                || !core.awaitedOpeners().isEmpty()) {
            return NodeSet.EMPTY;
        }
        return awayIn(shortage);
    }

    private NodeSet awayIn(final Shortage shortage) {
        return !shortage.absent().isEmpty()
                ? shortage.absent()
                : configured.minus(shortage.knowing()).minus(shortage.forgotten());
    }

    private static String ofCatchingUp(final Replica core) {
        if (core.isAside()) {
            return ASIDE;
        }
        if (core.rounds().isAwaitingIdentity()) {
            return "the state belongs to cluster " + core.rounds().replicaSet().cluster()
                    + ", and the nodes do not agree that this is theirs: start more of them";
        }
        return "the replicas are agreeing on the most recent state, or it is being transferred"
                + core.sickNodes().stream().map(sick -> "; " + sick.sentence()).collect(Collectors.joining());
    }

    /** Why the state of this replica is neither used nor changed, and what an operator can do. */
    String of(final ReplicaEffect.Disown disowned, final Replica core) {
        final String state = file.map(Path::toString).orElse("the state in memory");
        final String remedy = file.map(path ->
                        "Stop this node. To fetch the state of this cluster, run totemic state set-aside --foreign "
                                + directoryOf(path)
                                + "; if the cluster has none and is to use this one, run totemic state adopt "
                                + directoryOf(path))
                .orElse("Restart this node");
        return switch (disowned.misfit()) {
            case FOREIGN ->
                state + " belongs to cluster " + core.rounds().replicaSet().cluster() + ", but this is cluster "
                        + disowned.cluster() + ". " + remedy;
            case UNRELATED -> state + " has nothing to do with the state of the other nodes. " + remedy;
            case RESTORED_IN_VAIN ->
                state + " was restored from a backup, but the cluster has a state of this name already. To use the"
                        + " backup, stop all nodes, run totemic state set-aside on each, and restore again. To keep the"
                        + " state of the cluster, stop this node and run totemic state set-aside "
                        + file.map(Reasons::directoryOf).orElse("there");
            case AHEAD -> state + " was in force on a later ring than " + core.ring() + ". Restart this node";
        };
    }

    /** For a state that keepers hold, and that the applications on these nodes do not have open. */
    static String ofDormant(final NodeSet applications) {
        return "only keepers have it open; it serves again when it is opened on " + named(applications);
    }

    /** What to do about the file that another node id has left where this node has none. */
    static String ofStray(final Path path) {
        return path
                + " was written under another node id, and is not used. If the other nodes do not have this"
                + " state, stop this node and run totemic state adopt "
                + directoryOf(path) + "; to drop it, run totemic state set-aside " + directoryOf(path);
    }

    /** The arguments of {@code totemic state} for the node that has this file. */
    private static String directoryOf(final Path stateFile) {
        final Path folder = stateFile.resolve("..").normalize();
        return Shown.word(folder.resolve("..").normalize()) + " --node-id "
                + folder.getFileName().toString().replace("replicas_", "");
    }

    /** Why the members do not continue with the state that they have, and what an operator can do. */
    String of(final Shortage shortage) {
        if (shortage == null) {
            return "the ring is changing";
        }
        final String begin = "; to continue without it, run totemic data recover or call Replicas.forceRecovery("
                + Shown.literal(group) + ") on one node"
                + stray.map(path -> ". " + ofStray(path)).orElse("");
        if (shortage.missingDisks() > 0) {
            return "the state is durable, and needs durable replicas on more than half of the nodes: "
                    + shortage.missingDisks() + " more"
                    + (shortage.absent().isEmpty()
                            ? ""
                            : ". " + has(shortage.absent()).replaceFirst("n", "N")
                                    + " no replica here. Each application that runs must open the state;"
                                    + " if a node is gone for good, change the nodelist");
        }
        if (shortage.restores().differ() || (shortage.restores().isAny() && !shortage.isLost())) {
            return RestoreReasons.ofRefusal(shortage.restores(), awayIn(shortage));
        }
        if (shortage.hasTooFewCopies()) {
            return "too few replicas are here, so one crash could lose a command"
                    + (shortage.absent().isEmpty() ? "" : ": " + has(shortage.absent()) + " none")
                    + "; open it on more nodes, or accept that risk with totemic data recover"
                    + " or Replicas.forceRecovery(" + Shown.literal(group) + ")";
        }
        if (shortage.isLost() && shortage.isDurable()) {
            return (shortage.forgotten().isEmpty()
                            ? "nodes were removed"
                            : has(shortage.forgotten()) + " no intact file")
                    + ", so the most recent state may be lost" + begin;
        }
        if (shortage.isLost()) {
            return (shortage.knowing().isEmpty()
                            ? "all replicas were restarted, so the state is lost"
                            : "the most recent state was lost in a restart, " + has(shortage.knowing())
                                    + " an older one")
                    + begin;
        }
        final NodeSet away = awayIn(shortage);
        return (shortage.knowing().isEmpty() ? "" : has(shortage.knowing()) + " a state, ")
                + (shortage.forgotten().isEmpty() ? "" : has(shortage.forgotten()) + " no state since the last start, ")
                + (away.isEmpty() ? "another replica may have" : has(away) + " no replica here but may have")
                + " a more recent state" + begin;
    }

    static String has(final NodeSet nodes) {
        return named(nodes) + (nodes.size() == 1 ? " has" : " have");
    }

    static String named(final NodeSet nodes) {
        return (nodes.size() == 1 ? "node " : "nodes ") + nodes;
    }
}
