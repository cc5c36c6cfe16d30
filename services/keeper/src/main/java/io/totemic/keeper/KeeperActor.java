/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.keeper;

import io.totemic.Replicas;
import io.totemic.TotemicNode;
import io.totemic.calls.SchedulerClock;
import io.totemic.keeper.Desk.Kept;
import io.totemic.keeper.core.Holdings;
import io.totemic.log.NodeLoggers;
import io.totemic.memory.StateBudget;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.MemberListener;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import io.totemic.spi.StateType;
import io.totemic.spi.StateTypes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;

/** Reads the directory of groups again and again, and opens and closes states as {@link Holdings} says. */
final class KeeperActor extends AbstractBehavior<KeeperActor.Command> {

    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration LISTED_AGAIN_AFTER = Duration.ofSeconds(5);

    /** Each attempt interrupts the other replicas for a round, so a replica that has failed is not opened at once. */
    private static final long REOPENED_AFTER_NS = Duration.ofSeconds(30).toNanos();

    sealed interface Command {}

    record Look() implements Command {}

    private record ListFiles() implements Command {}

    private record Listed(List<String> groups) implements Command {}

    private record NotListed(Throwable failure) implements Command {}

    private record Seen(Map<String, List<GroupMember>> directory) implements Command {}

    private record NodeEnded() implements Command {}

    private final TimerScheduler<Command> timers;
    private final TotemicNode node;
    private final Desk desk;
    private final Keeping keeping;
    private final SchedulerClock clock;
    private final Holdings holdings = new Holdings();
    private final Map<String, Long> stoppedAtNs = new TreeMap<>();

    /** Whether the files or the directory are being read. */
    private boolean isReading = true;

    private boolean isLookDue;

    static Behavior<Command> create(final TotemicNode node, final Desk desk) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new KeeperActor(context, timers, node, desk)));
    }

    private KeeperActor(
            final ActorContext<Command> context,
            final TimerScheduler<Command> timers,
            final TotemicNode node,
            final Desk desk) {
        super(context);
        this.timers = timers;
        this.node = node;
        this.desk = desk;
        keeping = NodeServices.of(node).registry().keeping();
        clock = SchedulerClock.of(context.getSystem());
        final ActorRef<Command> self = context.getSelf();
        // A new ring may bring states, and the keeper must not seem ready without them.
        final MemberListener onRing = events -> {
            if (events.stream().anyMatch(MemberEvent.ConfigurationChanged.class::isInstance)) {
                self.tell(new Look());
            }
        };
        context.pipeToSelf(
                node.joinForProcess(Keeping.KEEPERS, 0, onRing, self, 0),
                (joined, failure) -> failure == null ? new ListFiles() : new NodeEnded());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(ListFiles.class, message -> list())
                .onMessage(Listed.class, this::onListed)
                .onMessage(NotListed.class, this::onNotListed)
                .onMessage(Look.class, message -> look())
                .onMessage(Seen.class, this::onSeen)
                .onMessage(NodeEnded.class, message -> Behaviors.stopped())
                .build();
    }

    private Behavior<Command> list() {
        getContext()
                .pipeToSelf(
                        StoredStates.in(NodeServices.of(node).resources().files()),
                        (groups, failure) -> failure == null ? new Listed(groups) : new NotListed(failure));
        return this;
    }

    private Behavior<Command> onListed(final Listed listed) {
        listed.groups.forEach(holdings::onAsked);
        isReading = false;
        return look();
    }

    private Behavior<Command> onNotListed(final NotListed failed) {
        report(Map.of(Keeping.KEEPERS, "the state files cannot be listed: " + failed.failure.getMessage()), Map.of());
        timers.startSingleTimer(new ListFiles(), LISTED_AGAIN_AFTER);
        return this;
    }

    private Behavior<Command> look() {
        isLookDue = isReading;
        if (!isReading) {
            isReading = true;
            final Set<String> requests = desk.requests();
            final Set<String> serving = NodeServices.of(node).registry().status().stream()
                    .filter(Replicas.Status::isServing)
                    .map(Replicas.Status::group)
                    .collect(Collectors.toSet());
            desk.open()
                    .forEach((group, kept) -> review(group, kept, requests.contains(group), serving.contains(group)));
            requests.forEach(holdings::onAsked);
            getContext()
                    .pipeToSelf(
                            node.groups(), (groups, failure) -> failure == null ? new Seen(groups) : new NodeEnded());
        }
        return this;
    }

    private void review(final String group, final Kept kept, final boolean isRequested, final boolean isServing) {
        final long nowNs = clock.nowNs();
        if (!kept.state().isClosed()) {
            if (kept.note().isNew()) {
                holdings.onNew(group);
            }
            final boolean isBlank = kept.note().isBlank();
            if (kept.note().takeUse() || StateTypes.isDefault(group) || (isServing && !isBlank)) {
                holdings.onUsed(group, nowNs);
            } else if (!isBlank) {
                holdings.onUnknownContent(group);
            }
        } else if (!kept.note().erasers().isEmpty()) {
            holdings.onDestroyed(group, kept.note().erasers(), nowNs);
            close(group);
        } else if (isRequested || nowNs - stoppedAtNs.computeIfAbsent(group, same -> nowNs) >= REOPENED_AFTER_NS) {
            holdings.onStopped(group);
            close(group);
        }
    }

    private Behavior<Command> onSeen(final Seen seen) {
        if (NodeServices.of(node).users().isLeaving()) {
            // The actor stays, and with it its membership among the keepers.
            return this;
        }
        keeping.keepers(Keeping.nodesIn(Keeping.KEEPERS, seen.directory));
        final Holdings.Plan plan = holdings.plan(othersIn(seen.directory), keeping.keepers(), clock.nowNs());
        for (final String group : plan.toClose()) {
            REPLICA.info("{}: closed, because it is empty and unused, and only keepers have it open", group);
            close(group);
        }
        final boolean knowsSizes = NodeServices.of(node)
                .budget()
                .hasHeard(Keeping.nodesIn(StateBudget.GROUP, seen.directory).minus(NodeSet.of(node.self())));
        final Map<String, String> refused = new TreeMap<>();
        final Map<String, String> postponed = new TreeMap<>();
        for (final String group : plan.toOpen()) {
            if (knowsSizes) {
                open(group).ifPresent(reason -> refused.put(group, reason));
            } else {
                postponed.put(group, "the keeper is waiting for the other nodes to tell its size");
            }
        }
        report(refused, postponed);
        isReading = false;
        timers.startSingleTimer(new Look(), INTERVAL);
        return isLookDue ? look() : this;
    }

    private Map<String, List<GroupMember>> othersIn(final Map<String, List<GroupMember>> directory) {
        final Map<String, List<GroupMember>> others = new TreeMap<>();
        directory.forEach((group, members) -> {
            if (StateTypes.ofKept(group).isPresent()) {
                others.put(
                        group,
                        members.stream()
                                .filter(member -> !member.node().equals(node.self()) && !member.isProcess())
                                .toList());
            }
        });
        return others;
    }

    /** Returns why the state is not opened; empty if it is. */
    private Optional<String> open(final String group) {
        final Optional<String> refusal =
                NodeServices.of(node).budget().refusalToHold(group, desk.open().keySet());
        if (refusal.isPresent()) {
            return refusal;
        }
        try {
            final StateType type = StateTypes.ofKept(group).orElseThrow();
            final Keeping.Note note = keeping.add(group);
            desk.onOpened(group, new Kept(type.keep(node, type.kind().nameOf(group)), note));
        } catch (final IllegalStateException | IllegalArgumentException refused) {
            keeping.remove(group);
            return Optional.of(refused.getMessage());
        }
        holdings.onOpened(group, clock.nowNs());
        REPLICA.info("{}: opened by the keeper", group);
        return Optional.empty();
    }

    private void close(final String group) {
        stoppedAtNs.remove(group);
        desk.remove(group).state().close();
        keeping.remove(group);
    }

    private void report(final Map<String, String> refused, final Map<String, String> postponed) {
        final Set<String> known = desk.refuse(refused);
        final Map<String, String> missing = new TreeMap<>(postponed);
        refused.forEach((group, reason) -> {
            missing.put(group, "it is not kept, because " + reason);
            if (!known.contains(group)) {
                REPLICA.error("{}: {}", group, missing.get(group));
            }
        });
        keeping.missing(missing);
    }
}
