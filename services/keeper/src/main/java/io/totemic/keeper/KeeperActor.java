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
import io.totemic.keeper.core.OpeningLine;
import io.totemic.log.NodeLoggers;
import io.totemic.memory.StateBudget;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.VerdictChanged;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.MemberListener;
import io.totemic.quorum.VoteQuorum;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenStates;
import io.totemic.spi.StateType;
import io.totemic.spi.StateTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Opens and closes states as {@link Holdings} says. It looks only at states of which it has news, and has no timer
 * while all are at rest.
 */
final class KeeperActor extends AbstractBehavior<KeeperActor.Command> {

    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");

    /** News waits so long, so that an application which starts at the same time opens its states itself. */
    private static final Duration NEWS_GATHERED_FOR = Duration.ofMillis(100);

    /** A state that waits for something that does not announce itself, such as memory, is looked at so often. */
    private static final Duration INTERVAL = Duration.ofMillis(200);

    private static final Duration LISTED_AGAIN_AFTER = Duration.ofSeconds(5);

    /** Each attempt interrupts the other replicas for a round, so a replica that has failed is not opened at once. */
    private static final long REOPENED_AFTER_NS = Duration.ofSeconds(30).toNanos();

    /** An application may have closed thousands of maps. */
    private static final int REFUSALS_LOGGED = 10;

    sealed interface Command {}

    record Look() implements Command {}

    /** The keeper of an application is that of a daemon from now on. */
    record Promoted() implements Command {}

    private record News() implements Command {}

    private record ListFiles() implements Command {}

    private record Listed(Map<String, Long> fileBytes) implements Command {}

    private record NotListed(Throwable failure) implements Command {}

    private record VerdictReceived(QuorumStatus status) implements Command {}

    /**
     * The groups whose members have changed.
     *
     * @param reviewed the states that were looked at before the directory was read
     * @param held those of them that were open on this node then
     */
    private record Seen(Map<String, List<GroupMember>> changes, Set<String> reviewed, Set<String> held)
            implements Command {}

    private record NodeEnded() implements Command {}

    private final TimerScheduler<Command> timers;
    private final TotemicNode node;
    private final Desk desk;
    private final Keeping keeping;
    private final OpenStates states;
    private final Room room;
    private boolean isDaemon;
    private final SchedulerClock clock;
    private final Holdings holdings = new Holdings();
    private final OpeningLine line = new OpeningLine();
    private final Map<String, Long> stoppedAtNs = new TreeMap<>();

    private final Map<String, List<GroupMember>> directory = new HashMap<>();
    private final Runnable onNews;

    /** The states for the next look, beside those of which there is news by then. */
    private final Set<String> unsettled = new TreeSet<>();

    private boolean isGathering;
    private boolean isReportPutOff;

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
        states = NodeServices.of(node).openStates();
        room = new Room(NodeServices.of(node), desk);
        isDaemon = keeping.host() == Keeping.Host.DAEMON;
        clock = SchedulerClock.of(context.getSystem());
        final ActorRef<Command> self = context.getSelf();
        onNews = () -> self.tell(new News());
        // A new ring may bring states, and the keeper must not seem ready without them.
        final CompletionStage<?> subscribed = NodeServices.of(node)
                .tellQuorum(new VoteQuorum.SubscribeToRosters(context.messageAdapter(
                        VerdictChanged.class, changed -> new VerdictReceived(changed.status()))));
        context.pipeToSelf(
                (isDaemon ? joinKeepers() : subscribed).thenRun(() -> {}),
                (joined, failure) -> failure == null ? new ListFiles() : new NodeEnded());
    }

    private CompletionStage<?> joinKeepers() {
        final ActorRef<Command> self = getContext().getSelf();
        final MemberListener onRing = events -> {
            if (events.stream().anyMatch(MemberEvent.ConfigurationChanged.class::isInstance)) {
                self.tell(new Look());
            }
        };
        return node.joinForProcess(Keeping.KEEPERS, 0, onRing, self, 0);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(ListFiles.class, message -> list())
                .onMessage(Listed.class, this::onListed)
                .onMessage(NotListed.class, this::onNotListed)
                .onMessage(Look.class, message -> look())
                .onMessage(Promoted.class, message -> onPromoted())
                .onMessage(News.class, message -> gatherNews())
                .onMessage(VerdictReceived.class, this::onVerdict)
                .onMessage(Seen.class, this::onSeen)
                .onMessage(NodeEnded.class, message -> Behaviors.stopped())
                .build();
    }

    private Behavior<Command> list() {
        getContext()
                .pipeToSelf(
                        StoredStates.in(NodeServices.of(node).resources().files(), keeping.host()),
                        (lengths, failure) -> failure == null ? new Listed(lengths) : new NotListed(failure));
        return this;
    }

    private Behavior<Command> onListed(final Listed listed) {
        listed.fileBytes.keySet().forEach(keeping::onStored);
        room.onListed(listed.fileBytes);
        isReading = false;
        return look();
    }

    private Behavior<Command> onNotListed(final NotListed failed) {
        report(Map.of(Keeping.KEEPERS, "the state files cannot be listed: " + failed.failure.getMessage()), Map.of());
        timers.startSingleTimer(new ListFiles(), LISTED_AGAIN_AFTER);
        return this;
    }

    /** The default table waits for the takeover delay when it begins, which should be over before a client comes. */
    private Behavior<Command> onVerdict(final VerdictReceived received) {
        holdings.onRing(received.status.ringId(), clock.nowNs());
        if (received.status.verdict().isQuorate()) {
            if (isDaemon && !keeping.hasHadQuorum()) {
                askForDefaults();
            }
            keeping.onQuorum(received.status.roster().cluster());
        }
        return look();
    }

    private void askForDefaults() {
        StateTypes.ALL.forEach(type -> type.defaultGroup().ifPresent(group -> {
            holdings.onAsked(group);
            unsettled.add(group);
        }));
    }

    private Behavior<Command> onPromoted() {
        if (!isDaemon) {
            isDaemon = true;
            // The join brings a configuration, and with that a look.
            final var _ = joinKeepers();
            directory.keySet().stream()
                    .filter(group -> StateTypes.ofKept(group).isPresent())
                    .forEach(unsettled::add);
            if (keeping.hasHadQuorum()) {
                askForDefaults();
            }
        }
        return this;
    }

    private Behavior<Command> gatherNews() {
        if (!isGathering) {
            isGathering = true;
            timers.startSingleTimer(News.class, new Look(), NEWS_GATHERED_FOR);
        }
        return this;
    }

    private Behavior<Command> look() {
        isLookDue = isReading;
        if (!isReading) {
            isReading = true;
            isGathering = false;
            timers.cancel(News.class);
            final long nowNs = clock.nowNs();
            final Set<String> requests = desk.requests();
            final Set<String> groups = keeping.takeChanged(onNews);
            groups.addAll(requests);
            groups.addAll(holdings.takeDue(nowNs));
            groups.addAll(unsettled);
            unsettled.clear();
            groups.forEach(group -> review(group, requests.contains(group)));
            groups.addAll(line.next(nowNs));
            // In this order: a state is reported as gone before its replica ends.
            final Set<String> held = groups.stream().filter(states::isHeld).collect(Collectors.toSet());
            keeping.takeLeavers()
                    .forEach((group, leavers) -> holdings.onGone(group, leavers.ring(), leavers.members(), nowNs));
            groups.stream()
                    .filter(group -> keeping.stored().contains(group) && !held.contains(group))
                    .forEach(holdings::onAsked);
            requests.forEach(holdings::onAsked);
            getContext()
                    .pipeToSelf(
                            NodeServices.of(node).takeChangedGroups(onNews),
                            (changes, failure) -> failure == null ? new Seen(changes, groups, held) : new NodeEnded());
        }
        return this;
    }

    private void review(final String group, final boolean isRequested) {
        final Kept kept = desk.open().get(group);
        if (kept == null) {
            return;
        }
        final long nowNs = clock.nowNs();
        if (kept.note().isServing()) {
            line.onStarted(group);
        }
        if (kept.note().isTakenOver()
                || (kept.note().isDestroyed() && kept.state().isClosed())) {
            holdings.onClosed(group);
            close(group);
        } else if (kept.note().isUnneeded()) {
            holdings.onOrphaned(group, nowNs);
            close(group);
        } else if (!kept.state().isClosed()) {
            holdings.onContent(group, contentOf(group, kept.note()));
            if (kept.note().takeUse()) {
                holdings.onUsed(group, nowNs);
            }
            if (kept.note().isDestroyed()) {
                unsettled.add(group);
            }
        } else if (isRequested || nowNs - stoppedAtNs.computeIfAbsent(group, same -> nowNs) >= REOPENED_AFTER_NS) {
            holdings.onStopped(group);
            close(group);
        } else {
            holdings.onContent(group, Holdings.Content.BLANK);
            unsettled.add(group);
        }
    }

    private static Holdings.Content contentOf(final String group, final Keeping.Note note) {
        if (StateTypes.isDefault(group)) {
            return Holdings.Content.FILLED;
        }
        if (note.isBlank()) {
            return note.isNew() ? Holdings.Content.NEW : Holdings.Content.BLANK;
        }
        return note.isServing() ? Holdings.Content.FILLED : Holdings.Content.UNKNOWN;
    }

    private Behavior<Command> onSeen(final Seen seen) {
        if (NodeServices.of(node).users().isLeaving()) {
            // The actor stays, and with it its membership among the keepers.
            return this;
        }
        final Set<String> unreviewed = noteChanges(seen.changes);
        unreviewed.removeAll(seen.reviewed);
        final NodeSet others = Keeping.nodesIn(StateBudget.GROUP, directory).minus(NodeSet.of(node.self()));
        final Map<String, String> refused = new TreeMap<>();
        final Map<String, String> postponed = new TreeMap<>();
        final Set<String> requests = desk.requests();
        for (final String group : seen.reviewed) {
            line.remove(group);
            final Holdings.Step step = holdings.decide(group, othersIn(group), keeping.keepers(), clock.nowNs());
            if (step == Holdings.Step.CLOSE) {
                REPLICA.atLevel(NodeLoggers.routine())
                        .log("{}: closed, because it is empty and unused, and only keepers have it open", group);
                close(group);
            } else if (step == Holdings.Step.OPEN && !seen.held.contains(group)) {
                if (!line.hasRoom() && !requests.contains(group) && !StateTypes.isDefault(group)) {
                    line.add(group, directory.containsKey(group));
                    continue;
                }
                room.delayOf(group, others)
                        .ifPresentOrElse(
                                reason -> postponed.put(group, reason),
                                () -> open(group, directory.containsKey(group))
                                        .ifPresent(reason -> refused.put(group, reason)));
            }
        }
        unsettled.addAll(refused.keySet());
        unsettled.addAll(postponed.keySet());
        if (line.size() > 0) {
            postponed.put(Keeping.KEEPERS, "the keeper has yet to open " + line.size() + " of its states");
        }
        isReading = false;
        // States that the directory has brought get a look at once. The keeper must not seem ready without them.
        unsettled.addAll(unreviewed);
        isLookDue |= !unreviewed.isEmpty();
        isReportPutOff = !unreviewed.isEmpty() && !isReportPutOff;
        if (!isReportPutOff) {
            report(refused, postponed);
        }
        setTimer();
        return isLookDue ? look() : this;
    }

    /** Returns the states that these changes of the directory concern. */
    private Set<String> noteChanges(final Map<String, List<GroupMember>> changes) {
        final Set<String> concerned = new TreeSet<>();
        changes.forEach((group, members) -> {
            directory.compute(group, (_, _) -> members.isEmpty() ? null : members);
            if (StateTypes.ofKept(group).isPresent() || keeping.isDeclined(group)) {
                concerned.add(group);
            }
        });
        final NodeSet keepers = Keeping.nodesIn(Keeping.KEEPERS, directory);
        if (!keepers.equals(keeping.keepers())) {
            keeping.keepers(keepers);
            concerned.addAll(desk.open().keySet());
        }
        return concerned;
    }

    private void setTimer() {
        final OptionalLong deadlineNs = holdings.nextDeadlineNs();
        if (!unsettled.isEmpty() || line.size() > 0) {
            timers.startSingleTimer(Look.class, new Look(), INTERVAL);
        } else if (deadlineNs.isPresent()) {
            timers.startSingleTimer(
                    Look.class, new Look(), Duration.ofNanos(Math.max(0, deadlineNs.getAsLong() - clock.nowNs())));
        } else {
            timers.cancel(Look.class);
        }
    }

    /** An application needs no replica of a lock table that it does not use, since locks go by votes. */
    private List<GroupMember> othersIn(final String group) {
        if (!directory.containsKey(group)) {
            keeping.setDeclined(group, false);
        }
        final boolean isWanted = StateTypes.ofKept(group)
                .filter(type -> isDaemon || type.holdsData())
                .isPresent();
        return isWanted && !keeping.isDeclined(group)
                ? directory.getOrDefault(group, List.of()).stream()
                        .filter(member -> !member.node().equals(node.self()) && !member.isProcess())
                        .toList()
                : List.of();
    }

    /** Returns why the state is refused; empty if it is open now. */
    private Optional<String> open(final String group, final boolean isOpenElsewhere) {
        final Optional<String> refusal = room.refusalOf(group, isOpenElsewhere);
        if (refusal.isPresent()) {
            return refusal;
        }
        room.onOpening(group);
        try {
            states.keep(group, () -> keep(group)).ifPresent(kept -> {
                desk.onOpened(group, kept);
                holdings.onOpened(group, clock.nowNs());
                line.onOpened(group, clock.nowNs());
                REPLICA.atLevel(NodeLoggers.routine()).log("{}: opened by the keeper", group);
            });
            return Optional.empty();
        } catch (final IllegalStateException | IllegalArgumentException refused) {
            return Optional.of(refused.getMessage());
        }
    }

    private Kept keep(final String group) {
        final ActorRef<Command> self = getContext().getSelf();
        final StateType type = StateTypes.ofKept(group).orElseThrow();
        final Keeping.Note note = keeping.add(group, () -> self.tell(new Look()));
        if (holdings.isAsked(group)) {
            note.onAsked();
        }
        try {
            return new Kept(type.keep(node, type.kind().nameOf(group)), note);
        } catch (final RuntimeException refused) {
            keeping.remove(group);
            throw refused;
        }
    }

    private void close(final String group) {
        stoppedAtNs.remove(group);
        line.onStarted(group);
        final Kept kept = desk.remove(group);
        states.letGo(group, kept.state(), kept.note());
    }

    private void report(final Map<String, String> refused, final Map<String, String> postponed) {
        final Set<String> known = desk.refuse(refused);
        final List<Replicas.Status> missing = new ArrayList<>();
        postponed.forEach((group, reason) -> missing.add(new Replicas.Status(group, false, reason)));
        refused.forEach((group, reason) -> {
            // An application can serve without a state that it does not use.
            missing.add(new Replicas.Status(group, !isDaemon, "it is not kept, because " + reason));
            if (!known.contains(group) && (isDaemon || missing.size() <= REFUSALS_LOGGED)) {
                REPLICA.atLevel(isDaemon ? Level.ERROR : Level.WARN)
                        .log("{}: it is not kept, because {}", group, reason);
            }
        });
        keeping.missing(missing);
    }
}
