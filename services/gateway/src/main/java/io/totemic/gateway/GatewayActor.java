/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.TotemicNode;
import io.totemic.async.LockScope;
import io.totemic.calls.NodeUsers;
import io.totemic.calls.SchedulerClock;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.LockCall;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.lock.engine.ProxyLock;
import io.totemic.log.NodeLoggers;
import io.totemic.map.Reason;
import io.totemic.protocol.QuorumLease;
import io.totemic.replicated.StateKind;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.HostedSessions;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import io.totemic.spi.StateTypes;
import io.totemic.spi.Visit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    private static final Duration TICK = Duration.ofMillis(50);

    /** Asking all replicas for their status is too much for each tick. */
    private static final int TICKS_PER_LOOK = 5;

    /** So often, the replicas on which clients depend must show that they respond. */
    private static final int TICKS_PER_CHECK = 20;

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
    private final Overload overload = new Overload();
    private final RunningCalls running = new RunningCalls();
    private final Closings closings = new Closings();
    private final Map<StateKind, ClientRequests> types = new LinkedHashMap<>();
    private final StateCalls stateCalls;
    private final Resumptions resumptions;
    private final Sessions sessions;
    private final List<Arrival> opening = new ArrayList<>();
    private Set<String> stalledGroups = Set.of();
    private Set<String> unservedGroups = Set.of();
    private final Runnable hideSessions;
    private volatile List<HostedSessions.Session> shown = List.of();

    /** Null until the node is going to leave. */
    private Dismissal dismissal;

    private long ticks;
    private boolean isLeaving;
    private long leavingSinceNs;
    private boolean isClosed;

    static Behavior<GatewaySignal> create(
            final TotemicNode node,
            final Optional<Gateway.Keeping> keeping,
            final Sessions.Door door,
            final Runnable onStopped) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new GatewayActor(context, timers, node, keeping, door, onStopped)));
    }

    private GatewayActor(
            final ActorContext<GatewaySignal> context,
            final TimerScheduler<GatewaySignal> timers,
            final TotemicNode node,
            final Optional<Gateway.Keeping> keeping,
            final Sessions.Door door,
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
        watches = new Watches(states::follow, state -> self.tell(new GatewaySignal.StateChanged(state)));

        stateCalls = new StateCalls(types, running, NodeServices.of(node).registry());
        resumptions = new Resumptions(node, states, types);
        final Consumer<String> onNews = id -> self.tell(new GatewaySignal.SessionChanged(id));
        sessions = new Sessions(new Sessions.Parts(node, types, watches, running, resumptions, onNews), door);
        final Runnable leave = () -> self.tell(new GatewaySignal.Leaving());
        user = NodeServices.of(node).users().add(leave, leave);
        hideSessions = NodeServices.of(node)
                .registry()
                .sessions()
                .add(new HostedSessions.Source(() -> shown, key -> self.tell(new GatewaySignal.Revoke(key))));
    }

    @Override
    public Receive<GatewaySignal> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::onMessage)
                .onSignal(PostStop.class, signal -> {
                    // No lock is released here, because its client may still have a lease.
                    user.close();
                    hideSessions.run();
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
            Optional.ofNullable(sessions.find(changed.session())).ifPresent(this::review);
        } else if (message instanceof GatewaySignal.StateChanged changed) {
            watches.collect(changed.state());
            sessions.all().stream().filter(ClientSession::hasChanges).forEach(this::review);
        } else if (message instanceof GatewaySignal.Revoke revoke) {
            sessions.all().stream()
                    .filter(session -> session.key() == revoke.key())
                    .forEach(ClientSession::revoke);
        } else if (message instanceof GatewaySignal.Dismiss dismiss) {
            dismissal = new Dismissal(sessions.all().size(), dismiss.over(), clock.nowNs());
            dismissSome();
        } else if (message instanceof GatewaySignal.Tick) {
            onTick(clock.nowNs());
        } else if (message instanceof GatewaySignal.Leaving || message instanceof GatewaySignal.Close) {
            isClosed |= message instanceof GatewaySignal.Close;
            leavingSinceNs = isLeaving ? leavingSinceNs : clock.nowNs();
            isLeaving = true;
            sessions.all().forEach(this::review);
        }
        if (isLeaving && (sessions.isEmpty() || clock.nowNs() - leavingSinceNs >= MOVED_WITHIN_NS)) {
            user.letGo();
        }
        final boolean isIdle = sessions.isEmpty()
                && (dismissal == null || dismissal.over.isDone())
                && opening.isEmpty()
                && running.isIdle()
                && closings.isIdle()
                && types.values().stream().allMatch(ClientRequests::isIdle)
                && states.isIdle();
        if (!isIdle && !timers.isTimerActive(TICK)) {
            timers.startSingleTimer(TICK, new GatewaySignal.Tick(), TICK);
            overload.expectTick(clock.nowNs() + TICK.toNanos());
        }
        shown = sessions.isEmpty() ? List.of() : shown;
        return isIdle && isClosed ? Behaviors.stopped() : this;
    }

    private void onTick(final long nowNs) {
        overload.onTick(nowNs);
        stalledGroups = NodeServices.of(node).registry().stalledGroups();
        if (ticks++ % TICKS_PER_LOOK == 0) {
            unservedGroups = states.unservedGroups();
            shown = sessions.all().stream()
                    .map(session -> session.view(node.self(), nowNs))
                    .toList();
        }
        if (dismissal != null) {
            dismissSome();
        }
        opening.removeIf(this::tryToMake);
        watches.onTick(NodeServices.of(node).openStates().openings());
        running.onTick(nowNs);
        closings.onTick(nowNs);
        if (ticks % TICKS_PER_CHECK == 0) {
            NodeServices.of(node)
                    .registry()
                    .check(Stream.concat(watches.states(), running.states())
                            .map(StateName::group)
                            .collect(Collectors.toSet()));
        }
        types.values().forEach(type -> type.onTick(nowNs));
        for (final ClientSession session : sessions.all()) {

            review(session);
            if (session.hasRunOut(nowNs) && sessions.find(session.id) != null) {
                CLIENT.info(
                        "{} has sent this node no heartbeat for {} s. Unless it has moved, its session ends,"
                                + " with {} requests for locks",
                        session.visits
                                .map(visits -> "Client " + visits.identity.name())
                                .orElse("A client"),
                        session.timeout().toSeconds(),
                        session.locks());
                sessions.end(session, Visit.Ending.RUN_OUT);
            }
        }
        states.closeUnused(table -> sessions.all().stream().anyMatch(session -> session.uses(table)), nowNs);
    }

    /** The clients of a node without quorum leave by themselves, and those of the only node have nowhere to go. */
    private void dismissSome() {
        if (isAlone()) {
            dismissal.over.complete(null);
            return;
        }
        final long nowNs = clock.nowNs();
        final List<ClientSession> served = isServing() ? sessions.all() : List.of();
        final List<ClientSession> remaining =
                served.stream().filter(session -> !session.isDismissed).toList();
        final long moving =
                served.stream().filter(session -> session.isMoving(nowNs)).count();
        remaining.stream()
                .limit(dismissal.take(remaining.size(), moving, nowNs))
                .forEach(session -> session.isDismissed = true);
    }

    private boolean isAlone() {
        return NodeServices.of(node).primaryRule().votes().size() == 1;
    }

    private boolean isServing() {
        return lease.getNow(null) != null && lease.join().isHeld();
    }

    private void review(final ClientSession session) {
        final boolean mustMove = session.reviewVisits() || isLeaving || (session.isDismissed && !session.isDraining());
        // A client whose replica is blocked here would wait for ever. That of a lasting session finds a better node
        // itself.
        final boolean isBlocked = session.visits.isEmpty()
                && !stalledGroups.isEmpty()
                && (session.dependsOnAny(stalledGroups)
                        || types.values().stream().anyMatch(type -> type.dependsOnAny(session.ofTypes, stalledGroups)));
        final long nowNs = clock.nowNs();
        session.review(
                new ClientSession.NodeCondition(
                        isServing() && !isBlocked, mustMove, overload.isPresent(nowNs), unservedGroups),
                nowNs);
        if (mustMove && session.visits.isPresent()) {
            sessions.end(session, Visit.Ending.MOVED);
        }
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
        final WriteChain chain = new WriteChain();
        for (final Question question : arrival.questions) {
            final WriteChain.Link link = chain.next(question.call());
            // An earlier call of the batch may have closed the session.
            refuseIfHopeless(question);
            if (!question.isAnswered()) {
                make(question, link, arrival.atNs);
            }
        }
        stateCalls.types().values().forEach(ClientRequests::onBatchOver);
        arrival.questions.stream()
                .filter(question ->
                        question.call() instanceof Call.InSession || question.call() instanceof SessionCall.Attach)
                .map(question -> sessions.find(sessionOf(question.call())))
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
        final boolean isNewWork = !(call instanceof Call.InSession) || call instanceof LockCall.Acquire;
        final Optional<String> forbidden = question.rights().refusalOf(call);
        if (forbidden.isPresent()) {
            question.refuse(Refusal.NOT_ALLOWED, forbidden.get());
        } else if (call instanceof SessionCall.CloseSession close
                && SessionId.parse(close.session()).isPresent()) {
            refuseNewWork(question);
        } else if (needsIdentity(call)) {
            question.refuse(Reason.NOT_READY, "the keeper has just joined its cluster");
        } else if (sessionOf(call) != null && !isAdmittedBySession(question)) {
            question.answer(endOf(sessions.find(sessionOf(call)), question.rights()));
        } else if (call instanceof Call.ToState write
                && write.mayChange()
                && write.session() != null
                && sessions.find(write.session()).hasUntoldLoss()) {
            question.refuse(Refusal.LOCK_LOST, LockScope.LOST);
        } else if (dismissal != null && seeksAdmission(call)) {
            question.refuse(Refusal.NODE_LEAVING, "the node is leaving");
        } else if (isNewWork && (isLeaving || !isServing())) {
            refuseNewWork(question);
        } else if (call instanceof LockCall.Acquire && !expectsClients && isAlone()) {
            question.refuse(
                    Refusal.CLIENTS_NOT_EXPECTED,
                    "the only node of a cluster grants locks to clients only with " + ProxyLock.EXPECTED + " = on");
        }
    }

    /** The lease may come a moment before the identity, without which a client would not notice a restore. */
    private boolean needsIdentity(final Call call) {
        final Keeping keeper = NodeServices.of(node).registry().keeping();
        return (call instanceof SessionCall.OpenSession || call instanceof SessionCall.ResumeSession)
                && keeper.host() == Keeping.Host.DAEMON
                && !keeper.hasHadQuorum()
                && isServing()
                && !isAlone();
    }

    private static boolean seeksAdmission(final Call call) {
        return call instanceof SessionCall.OpenSession
                || call instanceof SessionCall.CheckStates
                || call instanceof SessionCall.ResumeSession;
    }

    private void refuseNewWork(final Question question) {
        if (isLeaving) {
            question.refuse(Refusal.NODE_LEAVING, "the node is leaving");
        } else if (!isServing()) {
            question.refuse(Reason.NOT_QUORATE, "the node has no quorum");
        }
    }

    /** The session of another name looks like one that has ended. */
    private boolean isAdmittedBySession(final Question question) {
        final ClientSession session = sessions.find(sessionOf(question.call()));
        return session != null
                && session.owner.admits(question.call(), question.rights(), clock.nowNs())
                && (session.endedBecause().isEmpty() || question.call() instanceof SessionCall.CloseSession);
    }

    private static Answer endOf(final ClientSession session, final Rights rights) {
        if (session == null || session.visits.isEmpty()) {
            return Answer.SessionEnded.HERE;
        }
        return new Answer.SessionEnded(
                session.owner.isRevokedFor(rights)
                        ? "the token has lost a right that the session has used"
                        : session.endedBecause().orElse(null));
    }

    private void make(final Question question, final WriteChain.Link link, final long arrivedNs) {
        final Call call = question.call();
        final ClientSession session = sessions.find(sessionOf(call));
        final Optional<SessionId> closed =
                call instanceof SessionCall.CloseSession close ? SessionId.parse(close.session()) : Optional.empty();
        if (call instanceof Call.ToState toState) {
            states.findOrRefuse(question, toState)
                    .ifPresent(
                            state -> stateCalls.make(question, state, Optional.ofNullable(session), link, arrivedNs));
        } else if (call instanceof SessionCall.OpenSession open) {
            question.answer(sessions.refusalOfSession(question.rights())
                    .orElseGet(() -> sessions.open(open, question.rights(), clock.nowNs())));
        } else if (call instanceof SessionCall.CheckStates || call instanceof SessionCall.ResumeSession) {
            question.answer(resumptions
                    .delay()
                    .<Answer>map(Refusal.STATE_NOT_SERVING::because)
                    .orElseGet(() -> admit(question)));
        } else if (call instanceof SessionCall.CheckName check) {
            states.checkName(question, check);
        } else if (call instanceof LockCall.GetLeader get) {
            states.tellLeader(question, get);
        } else if (closed.isPresent()) {
            closings.add(
                    question,
                    sessions.close(closed.get(), (SessionCall.CloseSession) call, question.rights()),
                    arrivedNs);
        } else {
            makeInSession(question, session, arrivedNs);
        }
    }

    private Answer admit(final Question question) {
        return question.call() instanceof SessionCall.ResumeSession resume
                ? sessions.resume(resume, question.rights(), clock.nowNs())
                : resumptions.check(
                        ((SessionCall.CheckStates) question.call())
                                .states().stream()
                                        .filter(state ->
                                                state.equals(StateName.LOCKS) || question.mayRead(state.name()))
                                        .toList(),
                        sessions.refusalOfSession(question.rights()).isPresent());
    }

    private void makeInSession(final Question question, final ClientSession session, final long arrivedNs) {
        final Call call = question.call();
        if (call instanceof SessionCall.Heartbeat heartbeat) {
            session.onHeartbeat(question, heartbeat, clock.nowNs());
        } else if (call instanceof LockCall.Acquire acquire) {
            acquire(question, acquire, session, arrivedNs);
        } else if (call instanceof LockCall.Release release) {
            session.onRelease(question, release.id(), arrivedNs);
        } else if (call instanceof LockCall.Downgrade downgrade) {
            session.onDowngrade(question, downgrade.id(), arrivedNs);
        } else if (call instanceof LockCall.PublishValue publish) {
            question.answer(session.onPublish(publish));
        } else if (call instanceof Call.ToWatch watch) {
            question.answer(session.onWatch(new Watches.Watch(
                    session, watch.id(), watch.state(), watch.key().bytes(), watch.prefix())));
        } else if (call instanceof Call.ToType toType) {
            Optional.ofNullable(types.get(toType.kind()))
                    .flatMap(type -> type.make(toType, session.ofTypes))
                    .ifPresentOrElse(
                            waiting -> session.onWaiting(question, waiting, arrivedNs),
                            () -> question.refuse(Reason.REFUSED, "this node lacks the jar for this call"));
        } else if (call instanceof SessionCall.Unwatch unwatch) {
            session.onUnwatch(unwatch.id());
            question.answer(new Answer.Done());
        } else if (call instanceof SessionCall.CloseSession) {
            sessions.end(session, Visit.Ending.CLOSED);
            question.answer(new Answer.Done());
        }
    }

    private void acquire(
            final Question question, final LockCall.Acquire call, final ClientSession session, final long arrivedNs) {
        sessions.refusalOfLocks(question.rights(), 1).ifPresent(question::answer);
        if (session.visits.isPresent() && !Limits.isId(call.id())) {
            question.refuse(Reason.REFUSED, "id must be 0.." + Limits.NUMBER_MAX);
        } else if (session.visits
                .filter(visits -> visits.find(call.table()).isEmpty())
                .isPresent()) {
            question.answer(StateCalls.notAttached(call.table()));
        }
        if (question.isAnswered()) {
            return;
        }
        states.table(call.table())
                .ifPresentOrElse(
                        table -> session.onAcquire(question, call, table, arrivedNs),
                        () -> question.refuse(Refusal.STATE_NOT_SERVING, "the lock table is being opened"));
    }
}
