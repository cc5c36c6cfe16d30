/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.log.NodeLoggers;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.SickNode;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.NotQuorate;
import io.totemic.replicated.ReplicatedStateMachine.Refused;
import io.totemic.replicated.ReplicatedStateMachine.TryAgain;
import io.totemic.replicated.ReplicatedStateMachine.Unknown;
import io.totemic.replicated.engine.core.LogEntry;
import io.totemic.replicated.engine.core.Replica;
import io.totemic.replicated.engine.core.ReplicaEffect;
import io.totemic.replicated.engine.core.Shortage;
import io.totemic.replicated.engine.core.Standing;
import io.totemic.spi.AppliedEntry;
import io.totemic.spi.ReplicaRegistry;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/** Tells operators what a replica does: in the log, and by the readiness of its node. */
final class ReplicaReport {

    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");

    private final String group;
    private final Replica core;
    private final Reasons reasons;
    private final StartingReplica.Resources resources;
    private final AwaitedOpeners<?, ?, ?> openers;
    private Optional<String> obstacle = Optional.empty();
    private String diskTrouble = "";
    private boolean isSecondary;
    /** A warning has said that this replica does not serve, so its recovery is no routine. */
    private boolean hasWarned;
    /** A new state lacks disks, which is usual until all its replicas have offered theirs. */
    private boolean isWarningHeld;

    private NodeSet replicas = NodeSet.EMPTY;
    private List<SickNode> sick = List.of();

    ReplicaReport(
            final String group,
            final Replica core,
            final Reasons reasons,
            final StartingReplica.Resources resources,
            final AwaitedOpeners<?, ?, ?> openers) {
        this.openers = openers;
        this.group = group;
        this.core = core;
        this.reasons = reasons;
        this.resources = resources;
    }

    /** A node whose disk fails is not ready: a rolling update must not take another one away. */
    void onWriteOver(final String trouble) {
        if (!trouble.equals(diskTrouble) || core.standing() != Standing.SERVING) {
            diskTrouble = trouble;
            updateReadiness();
        }
    }

    /** Whether the ring is quorate, but not primary as this replica needs it. */
    void onRing(final boolean isNowSecondary) {
        isSecondary = isNowSecondary;
    }

    private String reason() {
        if (isSecondary && core.hasProvider()) {
            return resources.services().primaryRule().refusal();
        }
        return isDormant()
                ? Reasons.ofDormant(applicationsWithoutReplica())
                : obstacle.orElseGet(() -> reasons.ofStanding(core));
    }

    /** A state that the applications have closed must not make its keeper unready for ever. */
    private boolean isDormant() {
        return core.hasOnlyKeepers()
                && !core.isNew()
                && !applicationsWithoutReplica().isEmpty();
    }

    private NodeSet applicationsWithoutReplica() {
        return core.nodesWithoutReplica()
                .minus(resources.services().registry().keeping().keepers());
    }

    boolean isFirstStart() {
        return reasons.isFirstStart(core);
    }

    /** Whether this is the state machine of an application, and waits for a daemon, which can never run it. */
    boolean cannotBegin() {
        return obstacle.isPresent() && openers.isOfApplication();
    }

    void updateReadiness() {
        final NodeSet awaited = core.awaitedOpeners();
        openers.onAwaited(awaited);
        if (core.isNew()) {
            openers.retain(awaited);
        }
        final Optional<String> found = openers.obstacleAmong(awaited);
        if (found.isPresent() && !found.equals(obstacle)) {
            logNotServing(Level.WARN, "refusing commands", found.get());
        }
        obstacle = found;
        resources.registration().onlyKeepers(core.hasOnlyKeepers());
        final String reason = diskTrouble.isEmpty() ? reason() : diskTrouble;
        // Otherwise one client could make all keepers unready, by asking for a new map while a node is down.
        final boolean isExcused = resources.isKept()
                ? isFirstStart() || isDormant()
                : (!awaited.isEmpty() && obstacle.isEmpty()) || core.awaitsDisksOfKeepers();
        // Only a deploy can help then, and it waits for this node to be ready.
        final boolean isOverdue = openers.areOverdue(core.isNew() ? isWarningHeld : core.lacksOnlyOpeners());
        final boolean needsDeploy = isOverdue && !core.isNew();
        if (isOverdue && core.isNew()) {
            isWarningHeld = false;
            logNotServing(Level.WARN, "refusing commands", reason());
        }
        if (reason.isEmpty() || isExcused || (needsDeploy && diskTrouble.isEmpty())) {
            resources.registration().status(true, reason);
        } else if (core.standing() == Standing.FORGOTTEN && !core.rounds().lacksOnlyARing()) {
            resources.registration().stuck(reason);
        } else {
            resources.registration().status(false, reason);
        }
    }

    void onStanding(final Standing standing) {
        isWarningHeld =
                core.isNew() && core.shortage() != null && core.shortage().missingDisks() > 0 && !isFirstStart();
        updateReadiness();
        final String reason = reason();
        switch (standing) {
            case SERVING -> {
                REPLICA.atLevel(hasWarned ? Level.INFO : NodeLoggers.routine())
                        .log("{}: serving on ring {}", group, core.ring());
                hasWarned = false;
            }
            case CATCHING_UP -> logNotServing(Level.DEBUG, "catching up", reason);
            case FORGOTTEN -> {
                final boolean isRoutine = isFirstStart() || isDormant() || isWarningHeld;
                logNotServing(isRoutine ? NodeLoggers.routine() : Level.WARN, "refusing commands", reason);
                resources.services().readmit();
            }
            case BETWEEN_RINGS, SUSPENDED -> logNotServing(NodeLoggers.routine(), "suspended", reason);
        }
    }

    private void logNotServing(final Level level, final String what, final String reason) {
        hasWarned |= level == Level.WARN;
        REPLICA.atLevel(level).log("{}: {}, {}", group, what, reason);
    }

    /** A finding is said again after each change of the members, so none is withdrawn until they have agreed. */
    void updateSickNodes() {
        final List<SickNode> now = core.sickNodes();
        if (now.equals(sick)) {
            return;
        }
        final Set<SickNode> kept = new LinkedHashSet<>(now);
        kept.stream()
                .filter(finding -> !sick.contains(finding))
                .forEach(finding -> REPLICA.warn("{}: {}", group, finding.sentence()));
        if (core.isAgreeing()) {
            kept.addAll(sick);
        }
        sick.stream()
                .filter(finding -> !kept.contains(finding))
                .forEach(finding -> REPLICA.info(
                        "{}: it no longer holds that node {} {}",
                        group,
                        finding.node(),
                        finding.symptom().description()));
        sick = List.copyOf(kept);
        resources.registration().sickNodes(sick);
    }

    void onNeed(final ReplicaEffect.Need need) {
        if (need == ReplicaEffect.Need.NEW_RING) {
            REPLICA.info("{}: asking for a new ring, on which the replicas that have returned count again", group);
            resources.services().renewRing(core.ring(), 0);
        } else if (need == ReplicaEffect.Need.YOUNGER_RING) {
            REPLICA.info("{}: asking for a new ring, so that tokens and revisions exceed those of absent nodes", group);
            resources.services().renewRing(core.ring(), core.leastRingSeq());
        } else {
            resources.services().readmit();
        }
    }

    void onNewLife(final Shortage had) {
        if (had.restores().isAny()) {
            REPLICA.info("{}: a new life begins from the latest backup; {}", group, RestoreReasons.of(had.restores()));
        } else if (had.isLost() && had.isDurable()) {
            REPLICA.warn(
                    "{}: a new life begins from what can be read on the disks, what was done after that is lost",
                    group);
        } else if (had.isLost()) {
            REPLICA.warn(
                    "{}: a new life begins {}, what was done after that is lost",
                    group,
                    had.knowing().isEmpty() ? "from nothing" : "from an older state of node " + had.knowing());
        } else if (had.knowing().isEmpty()) {
            REPLICA.atLevel(NodeLoggers.routine()).log("{}: a life begins from nothing", group);
        } else {
            REPLICA.warn(
                    "{}: a new life begins from the state of node {}; if another replica had a more recent one, "
                            + "that is lost",
                    group,
                    had.knowing());
        }
    }

    /** The state is durable although this replica is not set so, or the other way round. */
    void onOtherDurability(final boolean isSetDurable) {
        if (!resources.isKept()) {
            (isSetDurable ? new DiskPromise(core, resources).warning() : Optional.of(Reasons.NOT_STORED_HERE))
                    .ifPresent(warning -> REPLICA.warn("{}: {}", group, warning));
        }
    }

    /** The node waits for a hand-over, or gives it up. */
    void onSlowHandOver(final Duration limit, final boolean isOver) {
        final String missing = core.standing() == Standing.SERVING ? "too few of the others have its state" : reason();
        if (isOver) {
            REPLICA.warn("{}: leaving without a hand-over after {} ms: {}", group, limit.toMillis(), missing);
        } else {
            REPLICA.info("{}: leaving in {} ms at most, {}", group, limit.toMillis(), missing);
        }
    }

    /** Whether the test kit wants to hear of each entry. */
    boolean isWatched() {
        return resources.registration().watch() != null;
    }

    void onApplied(final AppliedEntry entry) {
        resources.registration().watch().onApplied(group, entry);
    }

    /** These nodes hold the state, which is set to so many replicas, or 0. */
    void onReplicas(final NodeSet nodes, final int configured) {
        if (!nodes.equals(replicas) && configured > 0 && nodes.size() > configured) {
            REPLICA.warn(
                    "{}: set to {} replicas, but nodes {} have one. All count; correct withReplicas",
                    group,
                    configured,
                    nodes);
        }
        replicas = nodes;
    }

    /** Returns the reason for clients. */
    String onDisowned(final ReplicaEffect.Disown disowned) {
        final String reason = reasons.of(disowned, core);
        REPLICA.error("{}: {}", group, reason);
        return reason;
    }

    void onDestroyed() {
        REPLICA.warn("{}: destroyed, its state is erased, and its consumers and listeners on this node end", group);
    }

    /** What a client is told. */
    <T> Answer<T> answerTo(final ReplicaEffect.Refusal refusal) {
        return switch (refusal) {
            case FORGOTTEN ->
                cannotBegin()
                        ? new Refused<>(obstacle.orElseThrow())
                        : new TryAgain<>(obstacle.orElseGet(() -> reasons.of(refusal, core)));
            case NO_CAPACITY, RING_CHANGED, ASIDE -> new TryAgain<>(reasons.of(refusal, core));
            case NO_PROVIDER -> new Refused<>(Reasons.NO_PROVIDER);
            case UNKNOWN -> new Unknown<>();
            case NOT_QUORATE -> new NotQuorate<>();
        };
    }

    void onFetching(final NodeId source) {
        REPLICA.atLevel(NodeLoggers.routine()).log("{}: catching up from node {}", group, source);
    }

    void onSnapshot(final int bytes) {
        resources.registration().onCaughtUp(new ReplicaRegistry.CaughtUp(true, bytes));
        REPLICA.atLevel(NodeLoggers.routine()).log("{}: received a snapshot of {} bytes", group, bytes);
    }

    void onReplayed(final List<LogEntry> entries) {
        final long bytes = entries.stream().mapToLong(LogEntry::sizeBytes).sum();
        resources.registration().onCaughtUp(new ReplicaRegistry.CaughtUp(false, bytes));
        REPLICA.atLevel(NodeLoggers.routine())
                .log("{}: received the {} steps that it had missed, {} bytes", group, entries.size(), bytes);
    }

    void onReplaySlow() {
        REPLICA.info("{}: the commands that it had missed take too long, so it asks for a snapshot", group);
    }

    void onReplayFailed(final Throwable failure) {
        REPLICA.warn("{}: a command that it had missed fails here, so it asks for a snapshot", group, failure);
    }

    /** The replica is set to leased reads. */
    void checkLeasedReads() {
        if (core.standing() == Standing.SERVING && !core.allowsLeasedReads()) {
            REPLICA.warn("{}: reads are ordered until all nodes are set to leased reads", group);
        }
    }

    void onTooSmall(final String reason) {
        REPLICA.error("{}: {}", group, reason);
    }
}
