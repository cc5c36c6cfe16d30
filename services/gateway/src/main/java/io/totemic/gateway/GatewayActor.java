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
import io.totemic.client.wire.Limits;
import io.totemic.client.wire.Refusal;
import io.totemic.client.wire.StateName;
import io.totemic.lock.engine.ProxyLock;
import io.totemic.log.NodeLoggers;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.protocol.QuorumLease;
import io.totemic.replicated.StateKind;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import io.totemic.spi.StateTypes;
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
    private static final Duration TICK = Duration.ofMillis(50);

    /** How long a call waits for its state to be opened. */
    private static final long OPENED_WITHIN_NS = TimeUnit.SECONDS.toNanos(2);

    /** How long a node that leaves waits for its clients to move. Its lock tables also wait for their holders. */
    private static final long MOVED_WITHIN_NS = TimeUnit.SECONDS.toNanos(1);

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
    private final Map<StateKind, ClientRequests> types = new LinkedHashMap<>();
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
        StateTypes.ALL.forEach(type -> type.requests(clock).ifPresent(requests -> types.put(type.kind(), requests)));
        states = new States(node, keeping, types);
        watches = new Watches(states, state -> self.tell(new GatewaySignal.StateChanged(state)));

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
        final boolean isIdle = sessions.isEmpty()
                && opening.isEmpty()
                && running.isIdle()
                && types.values().stream().allMatch(ClientRequests::isIdle)
                && states.isIdle();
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
        types.values().forEach(type -> type.onTick(nowNs));
        for (final ClientSession session : List.copyOf(sessions.values())) {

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
        final boolean isBlocked = !stalledGroups.isEmpty()
                && (session.dependsOnAny(stalledGroups)
                        || types.values().stream().anyMatch(type -> type.dependsOnAny(session.ofTypes, stalledGroups)));
        session.review(isServing() && !isBlocked, isLeaving, clock.nowNs());
    }

    private void end(final ClientSession session, final boolean isPlanned) {
        sessions.remove(session.id);
        // Before its locks pass on.
        running.cancelAllOf(session.id);
        types.values().forEach(type -> type.onEnded(session.ofTypes, isPlanned));
        session.end();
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
                        .ifPresent(why ->
                                question.refuse(Refusal.STATE_NOT_SERVING, call.state() + " does not serve: " + why));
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
        final Optional<Call.Access> forbidden =
                call.access().filter(wanted -> !question.rights().allow(wanted));
        if (forbidden.isPresent()) {
            question.refuse(Refusal.NOT_ALLOWED, question.rights().refusalOf(forbidden.get()));
        } else if (sessionOf(call) != null && !isAdmittedBySession(question)) {
            question.answer(new Answer.SessionEnded());
        } else if (call instanceof Call.ToState write
                && write.mayChange()
                && write.session() != null
                && sessions.get(write.session()).hasUntoldLoss()) {
            question.refuse(Refusal.LOCK_LOST, LockScope.LOST);
        } else if (isNewWork && isLeaving) {
            question.refuse(Refusal.NODE_LEAVING, "the node is leaving");
        } else if (isNewWork && !isServing()) {
            question.refuse(Reason.NOT_QUORATE, "the node has no quorum");
        } else if (call instanceof Call.Acquire
                && !expectsClients
                && NodeServices.of(node).primaryRule().votes().size() == 1) {
            question.refuse(
                    Refusal.CLIENTS_NOT_EXPECTED,
                    "the only node of a cluster grants locks to clients only with " + ProxyLock.EXPECTED + " = on");
        }
    }

    /** The session of another name looks like one that has ended. */
    private boolean isAdmittedBySession(final Question question) {
        final ClientSession session = sessions.get(sessionOf(question.call()));
        return session != null && session.owner.admits(question.call(), question.rights(), clock.nowNs());
    }

    private void make(final Question question, final long arrivedNs) {
        final ClientSession session = sessions.get(sessionOf(question.call()));
        if (question.call() instanceof Call.ToState call) {
            final var sender = session == null ? ClientRequests.Session.NONE : session.ofTypes;
            final OpenState state = states.find(call.state()).orElse(null);
            if (state == null) {
                states.refuseAbsent(question, call);
                return;
            }
            try {
                running.add(question, types.get(call.state().kind()).make(call, state, sender), state, arrivedNs);
            } catch (final NotDoneException unsendable) {
                question.refuse(unsendable.reason(), unsendable.explanation());
            }
        } else if (question.call() instanceof Call.OpenSession call) {
            openSession(question, Math.min(Call.VERSION, Objects.requireNonNullElse(call.version(), Call.VERSION)));
        } else {
            makeInSession(question, session, arrivedNs);
        }
    }

    private void openSession(final Question question, final int version) {
        final int ending =
                types.values().stream().mapToInt(ClientRequests::endingSessions).sum();
        if (sessions.size() + ending >= SESSIONS_MAX) {
            question.refuse(
                    Refusal.TOO_MANY_SESSIONS,
                    "the node has " + SESSIONS_MAX + " sessions: use one client in each process");
            return;
        }
        // Random, so that no session of an earlier process or gateway is mistaken for this one.
        final UUID random = UUID.randomUUID();
        final String id = random.toString();
        final var ofTypes = new ClientRequests.Session(
                random.getMostSignificantBits(), () -> self.tell(new GatewaySignal.SessionChanged(id)));
        sessions.put(id, new ClientSession(id, question.rights(), ofTypes, watches, clock.nowNs()));
        question.answer(new Answer.SessionOpened(
                id, Integer.toUnsignedLong(node.self().value()), Limits.SESSION_TIMEOUT.toMillis(), version));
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
        } else if (call instanceof Call.ToWatch watch) {
            question.answer(session.onWatch(new Watches.Watch(
                    session, watch.id(), watch.state(), watch.key().bytes(), watch.prefix())));
        } else if (call instanceof Call.ToType toType) {
            Optional.ofNullable(types.get(toType.kind()))
                    .flatMap(type -> type.make(toType, session.ofTypes))
                    .ifPresentOrElse(
                            waiting -> session.onWaiting(question, waiting, arrivedNs),
                            () -> question.refuse(Reason.REFUSED, "this node lacks the jar for this call"));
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
            question.refuse(
                    Refusal.TOO_MANY_LOCKS,
                    "the clients of one node can hold or request at most " + LOCKS_MAX + " locks");
            return;
        }
        states.table(States.tableOf(call))
                .ifPresentOrElse(
                        table -> session.onAcquire(question, call, table, arrivedNs),
                        () -> question.refuse(Refusal.STATE_NOT_SERVING, "the lock table is being opened"));
    }
}
