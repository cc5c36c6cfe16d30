/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.TotemicNode;
import io.totemic.async.LockScope;
import io.totemic.calls.NodeUsers;
import io.totemic.calls.SchedulerClock;
import io.totemic.client.wire.Answer;
import io.totemic.client.wire.Call;
import io.totemic.client.wire.Edit;
import io.totemic.client.wire.Limits;
import io.totemic.client.wire.StateName;
import io.totemic.lock.engine.ProxyLock;
import io.totemic.log.NodeLoggers;
import io.totemic.map.Reason;
import io.totemic.map.engine.ProxyMap;
import io.totemic.protocol.QuorumLease;
import io.totemic.queue.engine.ProxyQueue;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;

/** The sessions of one node. It passes each call to the part that makes it, and ticks while anything can run out. */
final class GatewayActor extends AbstractBehavior<GatewaySignal> {
    private static final Logger CLIENT = NodeLoggers.get("totemic.CLIENT");
    private static final int SESSIONS_MAX = 1_024;
    private static final int LOCKS_MAX = 16_384;
    private static final int SLOTS_MAX = 16_384;
    private static final Duration TICK = Duration.ofMillis(50);

    /** How long a call waits for its state to be opened. */
    private static final long OPENED_WITHIN_NS = TimeUnit.SECONDS.toNanos(2);

    /** How long a node that leaves waits for its clients to move. Its lock tables also wait for their holders. */
    private static final long MOVED_WITHIN_NS = TimeUnit.SECONDS.toNanos(1);

    /** Stands for the session of a write that has none. */
    private static final long NO_SESSION = -1;

    private record Arrival(List<Question> questions, long atNs) {}

    private final TimerScheduler<GatewaySignal> timers;
    private final TotemicNode node;
    private final Runnable onStopped;
    private final ActorRef<GatewaySignal> self;
    private final SchedulerClock clock;
    private final CompletableFuture<QuorumLease> lease;
    private final NodeUsers.User user;
    private final boolean expectsClients;
    private final States states;
    private final Watches watches;
    private final RunningCalls running = new RunningCalls();
    private final MapRequests maps;
    private final TopicRequests topics = new TopicRequests(running);
    private final QueueRequests queues = new QueueRequests(running);
    private final Map<String, ClientSession> sessions = new LinkedHashMap<>();
    private final List<Arrival> opening = new ArrayList<>();
    private Set<String> stalledGroups = Set.of();
    private boolean isLeaving;
    private long leavingSinceNs;
    private boolean isClosed;

    static Behavior<GatewaySignal> create(
            final TotemicNode node, final Optional<Gateway.Keeping> keeping, final Runnable onStopped) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new GatewayActor(context, timers, node, keeping, onStopped)));
    }

    private GatewayActor(
            final ActorContext<GatewaySignal> context,
            final TimerScheduler<GatewaySignal> timers,
            final TotemicNode node,
            final Optional<Gateway.Keeping> keeping,
            final Runnable onStopped) {
        super(context);
        this.timers = timers;
        this.node = node;
        this.onStopped = onStopped;
        self = context.getSelf();
        clock = SchedulerClock.of(context.getSystem());
        lease = node.quorum().lease().exceptionally(neverStarted -> null).toCompletableFuture();
        expectsClients = context.getSystem().settings().config().getBoolean(ProxyLock.EXPECTED);
        states = new States(node, keeping);
        watches = new Watches(states, state -> self.tell(new GatewaySignal.StateChanged(state)));
        maps = new MapRequests(clock, running);
        final Runnable leave = () -> self.tell(new GatewaySignal.Leaving());
        user = NodeServices.of(node).users().add(leave, leave);
    }

    @Override
    public Receive<GatewaySignal> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::onMessage)
                .onSignal(PostStop.class, signal -> {
                    // No lock is released here, because its client may still have a lease.
                    user.close();
                    onStopped.run();
                    return this;
                })
                .build();
    }

    private Behavior<GatewaySignal> onMessage(final GatewaySignal message) {
        if (message instanceof GatewaySignal.Batch batch) {
            final Arrival arrival = new Arrival(batch.questions(), clock.nowNs());
            if (!tryToMake(arrival)) {
                opening.add(arrival);
            }
        } else if (message instanceof GatewaySignal.SessionChanged changed) {
            Optional.ofNullable(sessions.get(changed.session())).ifPresent(this::review);
        } else if (message instanceof GatewaySignal.StateChanged changed) {
            watches.collect(changed.state());
            sessions.values().stream().filter(ClientSession::hasChanges).forEach(this::review);
        } else if (message instanceof GatewaySignal.Tick) {
            onTick(clock.nowNs());
        } else if (message instanceof GatewaySignal.Leaving || message instanceof GatewaySignal.Close) {
            isClosed |= message instanceof GatewaySignal.Close;
            leavingSinceNs = isLeaving ? leavingSinceNs : clock.nowNs();
            isLeaving = true;
            sessions.values().forEach(this::review);
        }
        if (isLeaving && (sessions.isEmpty() || clock.nowNs() - leavingSinceNs >= MOVED_WITHIN_NS)) {
            user.letGo();
        }
        final boolean isIdle =
                sessions.isEmpty() && opening.isEmpty() && running.isIdle() && maps.isIdle() && states.isIdle();
        if (!isIdle && !timers.isTimerActive(TICK)) {
            timers.startSingleTimer(TICK, new GatewaySignal.Tick(), TICK);
        }
        return isIdle && isClosed ? Behaviors.stopped() : this;
    }

    private void onTick(final long nowNs) {
        stalledGroups = NodeServices.of(node).registry().stalledGroups();
        opening.removeIf(this::tryToMake);
        watches.onTick();
        running.onTick(nowNs);
        maps.onTick(nowNs);
        for (final ClientSession session : List.copyOf(sessions.values())) {
            session.stopUselessConsumers(nowNs);
            review(session);
            if (session.hasRunOut(nowNs)) {
                CLIENT.info(
                        "A client has sent no heartbeat for {} s. Its session ends, with {} requests for locks",
                        Limits.SESSION_TIMEOUT.toSeconds(),
                        session.locks());
                end(session, false);
            }
        }
        states.closeUnused(table -> sessions.values().stream().anyMatch(session -> session.uses(table)), nowNs);
    }

    private boolean isServing() {
        return lease.getNow(null) != null && lease.join().isHeld();
    }

    private void review(final ClientSession session) {
        // A client whose replica is blocked here would wait for ever, and is better off on another node.
        session.review(isServing() && !session.dependsOnAny(stalledGroups), isLeaving, clock.nowNs());
    }

    private void end(final ClientSession session, final boolean isPlanned) {
        sessions.remove(session.id);
        // Before its locks pass on.
        running.cancelAllOf(session.id);
        session.end(isPlanned);
        session.maps.forEach(map -> maps.evict(map, session.number));
    }

    /** Makes all calls, or returns false while the state of one is being opened. So they keep their order. */
    private boolean tryToMake(final Arrival arrival) {
        final long nowNs = clock.nowNs();
        boolean arePrepared = true;
        long waitNs = OPENED_WITHIN_NS;
        for (final Question question : arrival.questions) {
            refuseIfHopeless(question);
            arePrepared &= question.isAnswered() || states.prepare(question, nowNs);
            waitNs = question.call() instanceof Call.ToState call
                    ? Math.min(waitNs, RunningCalls.timeoutNs(call))
                    : waitNs;
        }
        if (!arePrepared && nowNs - arrival.atNs < waitNs) {
            return false;
        }
        if (!arePrepared) {
            refuseHindered(arrival);
        }
        for (final Question question : arrival.questions) {
            // An earlier call of the batch may have closed the session.
            refuseIfHopeless(question);
            if (!question.isAnswered()) {
                make(question, arrival.atNs);
            }
        }
        arrival.questions.stream()
                .filter(question -> question.call() instanceof Call.InSession)
                .map(question -> sessions.get(sessionOf(question.call())))
                .filter(Objects::nonNull)
                .distinct()
                .forEach(this::review);
        return true;
    }

    /** Asks each state once, so that no call overtakes an earlier one because the state has just begun to serve. */
    private void refuseHindered(final Arrival arrival) {
        final Map<StateName, Optional<String>> obstacles = new HashMap<>();
        for (final Question question : arrival.questions) {
            if (question.call() instanceof Call.ToState call) {
                obstacles
                        .computeIfAbsent(call.state(), states::obstacleOf)
                        .ifPresent(why -> question.refuse(Reason.NOT_READY, call.state() + " does not serve: " + why));
            }
        }
    }

    private static String sessionOf(final Call call) {
        if (call instanceof Call.InSession in) {
            return String.valueOf(in.session());
        }
        return call instanceof Call.ToState toState ? toState.session() : null;
    }

    private void refuseIfHopeless(final Question question) {
        final Call call = question.call();
        final boolean isNewWork = !(call instanceof Call.InSession) || call instanceof Call.Acquire;
        if (sessionOf(call) != null && !sessions.containsKey(sessionOf(call))) {
            question.answer(new Answer.SessionEnded());
        } else if (call instanceof Call.ToState write
                && write.mayChange()
                && write.session() != null
                && sessions.get(write.session()).hasUntoldLoss()) {
            question.refuse(Reason.NOT_READY, LockScope.LOST);
        } else if (isNewWork && isLeaving) {
            question.refuse(Reason.NOT_READY, "the node is leaving");
        } else if (isNewWork && !isServing()) {
            question.refuse(Reason.NOT_QUORATE, "the node has no quorum");
        } else if (call instanceof Call.Acquire
                && !expectsClients
                && NodeServices.of(node).primaryRule().votes().size() == 1) {
            question.refuse(
                    Reason.REFUSED,
                    "the only node of a cluster grants locks to clients only with " + ProxyLock.EXPECTED + " = on");
        }
    }

    private void make(final Question question, final long arrivedNs) {
        final ClientSession session = sessions.get(sessionOf(question.call()));
        if (question.call() instanceof Call.ToMap call) {
            states.map(call.map())
                    .ifPresentOrElse(
                            map -> {
                                if (call instanceof Call.Write write
                                        && write.changes().stream().anyMatch(Edit::ephemeral)) {
                                    session.maps.removeIf(ProxyMap::isClosed);
                                    session.maps.add(map);
                                }
                                maps.begin(question, map, session == null ? NO_SESSION : session.number, arrivedNs);
                            },
                            () -> states.refuseAbsent(question, call));
        } else if (question.call() instanceof Call.ToTopic call) {
            states.topic(call.topic())
                    .ifPresentOrElse(
                            topic -> topics.begin(question, topic, arrivedNs),
                            () -> states.refuseAbsent(question, call));
        } else if (question.call() instanceof Call.ToQueue call) {
            states.queue(call.queue())
                    .ifPresentOrElse(
                            queue -> makeForQueue(question, queue, arrivedNs),
                            () -> states.refuseAbsent(question, call));
        } else if (session == null) {
            openSession(question);
        } else {
            makeInSession(question, session, arrivedNs);
        }
    }

    private void makeForQueue(final Question question, final ProxyQueue queue, final long arrivedNs) {
        if (question.call() instanceof Call.Consume call) {
            final int freeSlots = SLOTS_MAX
                    - sessions.values().stream().mapToInt(ClientSession::slots).sum();
            question.answer(sessions.get(call.session()).onConsume(call, queue, freeSlots, clock.nowNs()));
        } else {
            queues.begin(question, queue, arrivedNs);
        }
    }

    private void openSession(final Question question) {
        if (sessions.size() + maps.evictions() >= SESSIONS_MAX) {
            question.refuse(Reason.FULL, "the node has " + SESSIONS_MAX + " sessions: use one client in each process");
            return;
        }
        // Random, so that no session of an earlier process or gateway is mistaken for this one.
        final UUID random = UUID.randomUUID();
        final String id = random.toString();
        sessions.put(
                id,
                new ClientSession(
                        id,
                        random.getMostSignificantBits(),
                        watches,
                        () -> self.tell(new GatewaySignal.SessionChanged(id)),
                        clock.nowNs()));
        question.answer(new Answer.SessionOpened(
                id, Integer.toUnsignedLong(node.self().value()), Limits.SESSION_TIMEOUT.toMillis(), true));
    }

    private void makeInSession(final Question question, final ClientSession session, final long arrivedNs) {
        final Call call = question.call();
        if (call instanceof Call.Heartbeat heartbeat) {
            session.onHeartbeat(question, heartbeat, clock.nowNs());
        } else if (call instanceof Call.Acquire acquire) {
            acquire(question, acquire, session, arrivedNs);
        } else if (call instanceof Call.Release release) {
            session.onRelease(question, release.id(), arrivedNs);
        } else if (call instanceof Call.Downgrade downgrade) {
            session.onDowngrade(question, downgrade.id(), arrivedNs);
        } else if (call instanceof Call.Watch watch) {
            final StateName map = StateName.Kind.MAP.named(watch.map());
            question.answer(session.onWatch(
                    new Watches.Watch(session, watch.id(), map, watch.key().bytes(), watch.prefix())));
        } else if (call instanceof Call.WatchTopic watch) {
            question.answer(
                    session.onWatch(new Watches.Watch(session, watch.id(), StateName.Kind.TOPIC.named(watch.topic()))));
        } else if (call instanceof Call.ToConsumer toConsumer) {
            session.onConsumerCall(question, toConsumer, arrivedNs);
        } else if (call instanceof Call.Unwatch unwatch) {
            session.onUnwatch(unwatch.id());
            question.answer(new Answer.Done());
        } else if (call instanceof Call.CloseSession) {
            end(session, true);
            question.answer(new Answer.Done());
        }
    }

    private void acquire(
            final Question question, final Call.Acquire call, final ClientSession session, final long arrivedNs) {
        if (sessions.values().stream().mapToInt(ClientSession::locks).sum() >= LOCKS_MAX) {
            question.refuse(Reason.FULL, "the clients of one node can hold or request at most " + LOCKS_MAX + " locks");
            return;
        }
        states.table(States.tableOf(call))
                .ifPresentOrElse(
                        table -> session.onAcquire(question, call, table, arrivedNs),
                        () -> question.refuse(Reason.NOT_READY, "the lock table is being opened"));
    }
}
