/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.NamePrefix;
import io.totemic.TotemicNode;
import io.totemic.async.HeldLocks;
import io.totemic.calls.Callbacks;
import io.totemic.calls.NodeUsers;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.ServiceEnd;
import io.totemic.calls.WholeSteps;
import io.totemic.lock.Leader;
import io.totemic.lock.LockEngine;
import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Acquire;
import io.totemic.lock.LockTable.Command;
import io.totemic.lock.LockTable.Event;
import io.totemic.lock.LockTable.GetState;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.LockTable.Reason;
import io.totemic.lock.LockTable.Release;
import io.totemic.lock.core.Owner;
import io.totemic.lock.core.TableEffect;
import io.totemic.lock.core.TableEffect.Notice;
import io.totemic.lock.core.TableRequests;
import io.totemic.lock.core.TableState;
import io.totemic.lock.core.TableState.Outcome;
import io.totemic.lock.engine.LockTableMachine.Change;
import io.totemic.lock.engine.LockTableMachine.Kind;
import io.totemic.lock.engine.TableSignal.AnswerDue;
import io.totemic.lock.engine.TableSignal.Answered;
import io.totemic.lock.engine.TableSignal.Attach;
import io.totemic.lock.engine.TableSignal.Call;
import io.totemic.lock.engine.TableSignal.Close;
import io.totemic.lock.engine.TableSignal.CloseDue;
import io.totemic.lock.engine.TableSignal.Compare;
import io.totemic.lock.engine.TableSignal.ForReplica;
import io.totemic.lock.engine.TableSignal.Leaving;
import io.totemic.lock.engine.TableSignal.OwnerEnded;
import io.totemic.lock.engine.TableSignal.PatienceOver;
import io.totemic.lock.engine.TableSignal.Receipt;
import io.totemic.lock.engine.TableSignal.Withdraw;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.Role;
import io.totemic.replicated.engine.Observation;
import io.totemic.spi.NodeServices;
import io.totemic.spi.ReplicaRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;

/** The lock table of one node: a replica of its state, {@link TableRequests}, and a {@link RingWatch}. */
final class LockTableActor extends AbstractBehavior<Command> implements TableEffect.Handler {

    private static final Duration COMPARE_AGAIN_AFTER = Duration.ofMillis(100);

    /** How long a request waits for the answer of the replicas, however short its patience with other holders is. */
    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(5);

    /** Pekko's timers accept no more than 248 days. */
    private static final Duration PATIENCE_MAX = Duration.ofDays(200);

    private static final String NOT_IN_FORCE = "the lock table is not in force yet";
    private static final Logger LOCK = NodeLoggers.get("totemic.LOCK");

    private static final Duration THREADS_INTERVAL = Duration.ofSeconds(2);

    /** A request, either of an actor or of a caller. The lock of a guest neither guards nor holds up this node. */
    private record Claim(String key, ActorRef<Event> owner, Caller caller, boolean isOfClient, boolean isOfGuest) {}

    private final class ForGuests implements HostedGuests.Table {
        @Override
        public void add(final TableSignal.OfGuest request, final Owner owner) {
            final Call call = request.call();
            if (requests.isKnown(owner) || call.caller().isReleased()) {
                call.caller().onDetached();
                return;
            }
            final String key = call.caller().key();
            final long number = requests.onAcquire(
                    key, call.mode() == Mode.SHARED, isPatient(call.patience()), owner, request.wasHeld(), effects);
            call.caller().onAccepted(await(number, new Claim(key, null, call.caller(), true, true), call.patience()));
        }

        @Override
        public void onListed(final GroupMember guest) {
            requests.onGuestListed(guest, effects);
        }

        @Override
        public void onGone(final GroupMember guest) {
            for (final long number : requests.onGuestGone(guest)) {
                timers.cancel(number);
                shownTokens.hide(number);
                Optional.ofNullable(claims.remove(number)).ifPresent(claim -> claim.caller.onDetached());
            }
        }
    }

    /** A longer patience counts as endless. Pekko refuses a delay of more than 2^31 ticks, however short those are. */
    private final Duration patienceMax;

    private final String name;

    /** Makes the name of a fence from the key of its lock. */
    private final NamePrefix fences;

    private final TimerScheduler<Command> timers;
    private final LockReplica<TableState, Change, Outcome> replica;
    private final TotemicNode node;
    private final Holders holders;

    /**
     * Weak, because a program may wrap the table anew for each call. A pending call keeps its own alive. Each has a
     * number, so that they end in the same order in each run of a simulation.
     */
    private final Map<PendingCalls, Long> handles = new WeakHashMap<>();

    private long attachments;

    /** Those that wait for the end, and so must stay. */
    private final Set<PendingCalls> closers = new HashSet<>();

    private final AtomicBoolean isMember = new AtomicBoolean(true);
    private final TableRequests requests = new TableRequests();
    private final Effects<TableEffect> effects = new Effects<>();
    private final TreeMap<Long, Claim> claims = new TreeMap<>();
    private final Map<ActorRef<Event>, TreeMap<String, Long>> numbersOf = new HashMap<>();
    private final RepeatedRequests<Acquire, Event> repeated = new RepeatedRequests<>();

    private final HostedGuests guests = new HostedGuests(new ForGuests());
    private final RingWatch<?> watch;
    private final TableRoom room;
    private final ReplicaRegistry.Delay readiness;
    private Optional<Consumer<TableCalls.Snapshot>> watcher = Optional.empty();
    private TableCalls.Snapshot shown = TableCalls.Snapshot.UNKNOWN;
    private volatile Caller.Tenure tenure;

    private final ShownTokens shownTokens;

    private boolean isMemberWatched;

    /** Whether the table has been in a ring with quorum, and waits to come into force for the first time. */
    private boolean isOpening;

    /** Why nothing is granted any more; empty if that is not so. */
    private Optional<ServiceEnd> ended = Optional.empty();

    static Behavior<Command> create(final TotemicNode node, final String name, final Duration delay) {
        return WholeSteps.only(Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new LockTableActor(context, timers, node, name, delay))));
    }

    private LockTableActor(
            final ActorContext<Command> context,
            final TimerScheduler<Command> timers,
            final TotemicNode node,
            final String name,
            final Duration delay) {
        super(context);
        this.name = name;
        fences = LockEngine.namesFencesByKeys(node, name)
                ? NamePrefix.NONE
                : node.services().prefix();
        final Duration tick = context.getSystem().settings().config().getDuration("pekko.scheduler.tick-duration");
        patienceMax = Collections.min(List.of(PATIENCE_MAX, tick.multipliedBy(2_000_000_000)));
        this.timers = timers;

        this.node = node;
        shownTokens = new ShownTokens(NodeServices.of(node).resources().fencingTokens());
        requests.onAgreeing();
        room = new TableRoom(NodeServices.of(node).budget(), LockEngine.TABLES.groupOf(name));
        readiness = NodeServices.of(node).registry().delay(LockEngine.TABLES.groupOf(name), NOT_IN_FORCE);
        holders = new Holders(context, node, new Leaving(), Receipt::new);
        final var codecs = ReplicationSettings.ofInMemory(LockTableMachine.CHANGES, LockTableMachine.STATES);
        final var type = LockReplica.typeOf(LockEngine.TABLES.groupOf(name), new LockTableMachine(), codecs);
        replica = new LockReplica<>(context, timers, ForReplica::new, node, type, delay, this::onReplicaNews);
        watch = replica.watch;
        replica.client.reception().onChanged(guests::onChanged);
        replica.client.reception().countOnlyWhile(watch::areNodesOutwaited);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::onMessage)
                .onSignal(Terminated.class, replicaEnded -> Behaviors.stopped())
                .onSignal(PostStop.class, signal -> {
                    shownTokens.hideAll();
                    end(NodeServices.of(node).users().hasEnded() ? ServiceEnd.NODE_ENDED : TableCalls.STOPPED);
                    handlesInOrder().forEach(calls -> calls.stop(ended.orElseThrow()));
                    return this;
                })
                .onSignal(PreRestart.class, signal -> {
                    shownTokens.hideAll();
                    end(TableCalls.STOPPED);
                    handlesInOrder().forEach(calls -> getContext().getSelf().tell(new Attach(calls)));
                    return this;
                })
                .build();
    }

    private void end(final ServiceEnd reason) {
        ended = Optional.of(ended.orElse(reason));
        replica.client.reception().end(reason);
        callers().forEach(Caller::onTableEnded);
        requests.onStopped(effects);
        applyEffects();
        holders.close();
        replica.writes.close();
        readiness.close();
        room.close();
    }

    private void vacate(final ServiceEnd reason) {
        ended = Optional.of(ended.orElse(reason));
        replica.client.reception().end(reason);
        callers().forEach(Caller::onTableEnded);

        requests.onLeaving(effects);
        applyEffects();
        callers().stream().filter(caller -> !caller.isReleased()).forEach(Caller::revoke);
        replica.client.send();
        holders.vacate(replica);
    }

    private List<Caller> callers() {
        return claims.values().stream()
                .map(Claim::caller)
                .filter(Objects::nonNull)
                .toList();
    }

    private void applyEffects() {
        effects.drainTo(effect -> effect.applyTo(this));
    }

    private Behavior<Command> onMessage(final Command message) {
        if (message instanceof Acquire acquire) {
            onAcquire(acquire);
        } else if (message instanceof Release release) {
            final Long number =
                    numbersOf.getOrDefault(release.owner(), new TreeMap<>()).get(release.key());
            if (number != null) {
                releaseAfterWrites(number);
            }
        } else if (message instanceof Answered answered) {
            onAnswered(answered);
        } else if (message instanceof ForReplica wrapped) {
            replica.on(wrapped.signal());
        } else if (message instanceof TableSignal.Timeout timeout) {
            onTimeout(timeout);
        } else if (message instanceof AnswerDue due) {
            onAnswerDue(due.requestNumber());
        } else if (message instanceof TableSignal.Downgrade downgrade) {
            replica.afterWrites(downgrade.caller().number(), () -> onDowngrade(downgrade.caller()));
        } else if (message instanceof PatienceOver over) {
            requests.onPatienceOver(over.requestNumber(), effects);
        } else if (message instanceof OwnerEnded ended) {
            List.copyOf(numbersOf.getOrDefault(ended.owner(), new TreeMap<>()).values())
                    .forEach(this::releaseAfterWrites);
        } else if (message instanceof Compare) {
            requests.comparePostponed(effects);
        } else if (message instanceof TableSignal.LookAtThreads) {
            callers().stream().filter(Caller::isHeldByThread).forEach(caller -> {
                caller.term().warnIfThreadHasEnded(caller.key());
                lookAtThreadsLater();
            });
        } else if (message instanceof GetState get) {
            get.replyTo().tell(stateOf(get.key()));
        } else if (message instanceof TableSignal.CallState get) {
            get.client().accept(stateOf(get.key()));
        } else if (message instanceof Call call) {
            onCall(call);
        } else if (message instanceof TableSignal.OfGuest request) {
            guests.onRequest(request);
        } else if (message instanceof TableSignal.Listed listed) {
            guests.onListed(listed.visit());
        } else if (message instanceof TableSignal.Publish publish) {
            if (isOpen(publish.caller())) {
                requests.onPublish(publish.caller().number(), publish.value(), effects);
            }
        } else if (message instanceof TableSignal.CallLeader call) {
            tellLeader(call.client());
        } else if (message instanceof Withdraw withdrawn) {
            if (isOpen(withdrawn.caller())) {
                replica.afterWrites(withdrawn.caller().number(), () -> withdraw(withdrawn.caller()));
            }

        } else {
            onLifeCycle(message);
        }
        if (watch.standing() == RingWatch.Standing.IN_FORCE) {
            guests.admit(() -> tenure.isInForce());
        }
        applyEffects();
        for (Optional<Acquire> next = repeated.takeDue(); next.isPresent(); next = repeated.takeDue()) {
            onAcquire(next.get());
            applyEffects();
        }
        replica.updateWrites();
        if (ended.isPresent()) {
            // The last releases go before the departure of the replica.
            replica.client.send();
        }
        if (!closers.isEmpty() && holders.isVacated()) {
            replica.client.closing().handOver();
        }
        return replica.client.closing().isOver() ? Behaviors.stopped() : this;
    }

    private Collection<PendingCalls> handlesInOrder() {
        final TreeMap<Long, PendingCalls> inOrder = new TreeMap<>();
        handles.forEach((calls, number) -> inOrder.put(number, calls));
        return inOrder.values();
    }

    private void onLifeCycle(final Command message) {
        if (message instanceof Attach attach) {
            handles.putIfAbsent(attach.calls(), attachments++);
            attach.calls().shareMemory(NodeServices.of(node).budget().calls());
            attach.calls().callBackOn(Callbacks.of(getContext().getSystem()));
        } else if (message instanceof TableSignal.Watch watching) {
            watcher = Optional.of(watching.watcher());
            show();
        } else if (message instanceof Leaving) {

            vacate(ServiceEnd.NODE_ENDED);
        } else if (message instanceof Receipt receipt) {
            holders.onReceipt(receipt.receipt());
        } else if (message instanceof Close close && closers.add(close.calls()) && closers.size() == 1) {
            vacate(TableCalls.CLOSED);
            timers.startSingleTimer(
                    new CloseDue(), NodeUsers.waitedFor(getContext().getSystem()));
        } else if (message instanceof CloseDue
                && !NodeServices.of(node).users().isLeaving()
                && replica.client.closing().handOver()) {
            // A node that leaves keeps such locks to its end.
            replica.writes.close();
            LOCK.warn("{}: locks pass on that were not released after the table was closed", name);
        }
    }

    private void onReplicaNews() {
        final Optional<ServiceEnd> endOfReplica = replica.observed().flatMap(Observation::ended);
        if (!isMemberWatched && replica.view() != null && endOfReplica.isEmpty()) {
            isMemberWatched = true;
            NodeServices.of(node).watchMember(replica.view().self(), () -> isMember.set(false));
        }
        onNews();
        endOfReplica.ifPresent(this::end);
        applyEffects();
        show();
    }

    private void show() {
        if (watcher.isPresent()) {
            shown = switch (watch.standing()) {
                case IN_FORCE ->
                    new TableCalls.Snapshot(
                            replica.view().state(), replica.view().place(), true);
                case AGREEING -> new TableCalls.Snapshot(shown.state(), shown.place(), false);
                case SUSPENDED -> TableCalls.Snapshot.UNKNOWN;
            };
            watcher.get().accept(shown);
        }
    }

    private void onCall(final Call call) {
        final Caller caller = call.caller();
        if (ended.isEmpty()) {
            final boolean isOfClient = call.origin() == TableSignal.Origin.CLIENT;
            caller.onAccepted(
                    add(new Claim(caller.key(), null, caller, isOfClient, false), call.mode(), call.patience()));
            if (call.origin() == TableSignal.Origin.PEKKO_LEASE
                    && !call.patience().isZero()
                    && isTimed(call.patience())) {
                final long number = caller.number();
                timers.startSingleTimer(number, new PatienceOver(number), call.patience());
            }
        } else {
            caller.onTableEnded();
            caller.on(notServing(caller.key()), null);
        }
    }

    /** A caller does not wait for quorum to hear of its release: the lock is released then, or has passed on. */
    private void withdraw(final Caller caller) {
        if (!isOpen(caller)) {
            return;
        }
        if ((caller.grant() == 0 && !caller.isLost()) || watch.standing() == RingWatch.Standing.SUSPENDED) {
            requests.onAbandoned(caller.number(), effects);
        } else {
            release(caller.number());
        }
    }

    private void releaseAfterWrites(final long number) {
        repeated.onRelease(number);
        replica.afterWrites(number, () -> release(number));
    }

    private void release(final long number) {
        shownTokens.hide(number);
        replica.writes.onOver(number, false);
        requests.onRelease(number, effects);
        holders.onOver(number);
    }

    private void onAcquire(final Acquire acquire) {
        if (ended.isPresent()
                && !numbersOf.getOrDefault(acquire.owner(), new TreeMap<>()).containsKey(acquire.key())) {
            acquire.owner().tell(notServing(acquire.key()));
            return;
        }
        final TreeMap<String, Long> numbers = numbersOf.computeIfAbsent(acquire.owner(), owner -> {
            getContext().watchWith(owner, new OwnerEnded(owner));
            return new TreeMap<>();
        });
        final Long earlier = numbers.get(acquire.key());
        if (earlier != null) {
            repeated.onRepeated(earlier, acquire)
                    .filter(standing -> requests.isShared(earlier) == (acquire.mode() == Mode.SHARED))
                    .ifPresent(acquire.owner()::tell);
            return;
        }
        numbers.put(
                acquire.key(),
                add(new Claim(acquire.key(), acquire.owner(), null, false, false), acquire.mode(), acquire.patience()));
    }

    private long add(final Claim claim, final Mode mode, final Duration patience) {
        return await(
                requests.onAcquire(claim.key, mode == Mode.SHARED, isPatient(patience), claim.isOfClient, effects),
                claim,
                patience);
    }

    private static boolean isPatient(final Duration patience) {
        return patience == null || !patience.isZero();
    }

    private long await(final long number, final Claim claim, final Duration patience) {
        final boolean isPatient = isPatient(patience);
        claims.put(number, claim);
        if (isTimed(patience)) {
            final boolean isShort = isPatient && patience.compareTo(ANSWERED_WITHIN) < 0;
            timers.startSingleTimer(
                    number,
                    isShort ? new TableSignal.Timeout(number, ANSWERED_WITHIN.minus(patience)) : new AnswerDue(number),
                    isPatient ? patience : ANSWERED_WITHIN);
        }
        return number;
    }

    private boolean isTimed(final Duration patience) {
        return patience != null && patience.compareTo(patienceMax) < 0;
    }

    private void onTimeout(final TableSignal.Timeout timeout) {
        final long number = timeout.requestNumber();
        timers.startSingleTimer(number, new AnswerDue(number), timeout.restForAnswer());
        requests.onTimeout(number, effects);
    }

    private void onAnswerDue(final long number) {
        if (requests.onAnswerDue(number, effects)) {
            final Duration rest = watch.longestStart().plus(ANSWERED_WITHIN);
            timers.startSingleTimer(number, new PatienceOver(number), isTimed(rest) ? rest : patienceMax);
        }
    }

    private void onDowngrade(final Caller caller) {
        final boolean isOpen = isOpen(caller);
        if (isOpen) {
            requests.onDowngrade(caller.number(), effects);
        }
        if (!isOpen || requests.isShared(caller.number()) || watch.standing() == RingWatch.Standing.SUSPENDED) {
            caller.onDowngradeOver();
        }
    }

    private boolean isOpen(final Caller caller) {
        final Claim claim = claims.get(caller.number());
        return claim != null && caller.equals(claim.caller);
    }

    private void onNews() {
        // A node that joins changes the ring, which must not end the wait of the first requests.
        isOpening = tenure == null && (watch.isSameRing() ? watch.isInForceSoon() : isOpening && !watch.lacksQuorum());
        readiness.because(whyNotReady());
        if (isOpening) {
            requests.onOpening();
            return;
        }
        if (tenure == null && watch.isStarting()) {
            // The first request must not be refused just because the table was opened a moment ago.
            return;
        }
        switch (watch.standing()) {
            case IN_FORCE -> {
                final View<TableState> view = replica.view();
                final Effects<TableEffect> compared = new Effects<>();
                requests.onState(view.state(), view.place(), view.self(), compared);
                watch.onClients(view.state().clientLostAt(), startOf(view.state()));
                if (watch.isSettled()) {
                    requests.onSettled(effects);
                }
                // The end of the takeover delay goes before the requests that it would have refused.
                compared.drainTo(effects::add);
                final long absence = replica.observed().orElseThrow().ownAbsences();
                if (tenure == null || !tenure.ring().equals(view.ring()) || tenure.absence() != absence) {
                    tenure = new Caller.Tenure(watch.lease(), view.ring(), isMember, replica.absences, absence);
                    // Losses first: only what remains granted is confirmed.
                    applyEffects();
                    callers().forEach(caller -> caller.confirm(tenure));
                    shownTokens.confirm(tenure::isInForce);
                }
            }
            case AGREEING -> requests.onAgreeing();
            case SUSPENDED -> {
                replica.onSuspended();
                requests.onSuspended(effects);
                callers().stream().filter(Caller::isReleased).forEach(this::withdraw);
            }
        }
    }

    /** A table that has begun anew has forgotten its guests, which may still have leases. */
    private Place startOf(final TableState state) {
        return state.isStarting() && ProxyLock.isOpenToClients(name) ? state.pastUntil() : Place.NONE;
    }

    /** Why a free lock could be refused although the replica serves; empty if it is granted, even after a wait. */
    private String whyNotReady() {
        return isOpening || watch.standing() == RingWatch.Standing.IN_FORCE
                ? ""
                : watch.delayOfLease().orElse(NOT_IN_FORCE);
    }

    private void onAnswered(final Answered answered) {
        room.onAnswered(answered.requestNumber(), answered.outcome());
        final Claim claim = claims.get(answered.requestNumber());
        if (answered.outcome() == Outcome.QUEUED && claim != null && claim.caller != null) {
            claim.caller.onQueued();
        }
        if (answered.requestNumber() == 0) {
            requests.onSettleAnswered();
            onNews();
        } else {
            requests.onAnswered(answered.requestNumber(), answered.outcome(), effects);
        }
    }

    private LockTable.State stateOf(final String key) {
        final View<TableState> view = replica.view();
        if (view == null) {
            return new LockTable.State(Role.SUSPENDED, List.of(), 0);
        }

        final List<NodeId> holders = view.state().owners(key).stream()
                .limit(view.state().holders(key).size())
                .map(replica.client.reception()::nodeOf)
                .toList();
        return new LockTable.State(replica.role(), holders, view.state().requests(key) - holders.size());
    }

    private void tellLeader(final Consumer<Supplier<Optional<Leader>>> client) {
        if (watch.standing() == RingWatch.Standing.IN_FORCE) {
            final var leader = Leaders.in(replica.view().state(), replica.client.reception());
            NodeServices.of(node)
                    .configured()
                    .exceptionally(ended -> List.of())
                    .thenAccept(nodes -> client.accept(() -> leader.apply(nodes)));
        } else {
            client.accept(Leaders.unknown(whyNotServing()));
        }
    }

    @Override
    public void askAcquire(final TableEffect.AskAcquire effect) {
        final Kind kind = effect.isShared()
                ? effect.isPatient() ? Kind.SHARE : Kind.SHARE_IF_FREE
                : effect.isPatient() ? Kind.TAKE : Kind.TAKE_IF_FREE;
        final ActorRef<Command> self = getContext().getSelf();
        switch (room.admit(effect.requestNumber(), effect.key())) {
            case SEND -> ask(new Change(kind, effect.requestNumber(), effect.key(), Place.NONE));
            case POSTPONE -> self.tell(new Answered(effect.requestNumber(), null));
            case REFUSE -> self.tell(new Answered(effect.requestNumber(), Outcome.FULL));
        }
    }

    @Override
    public void askRelease(final TableEffect.AskRelease effect) {
        ask(new Change(Kind.RELEASE, effect.requestNumber(), effect.key(), Place.NONE));
    }

    @Override
    public void askDowngrade(final TableEffect.AskDowngrade effect) {
        ask(new Change(Kind.DOWNGRADE, effect.requestNumber(), effect.key(), effect.token()));
    }

    @Override
    public void askPublish(final TableEffect.AskPublish effect) {
        ask(new Change(Kind.PUBLISH, effect.requestNumber(), effect.key(), effect.token(), effect.value()));
    }

    @Override
    public void askSettle(final TableEffect.AskSettle effect) {
        ask(new Change(Kind.SETTLE, 0, "", effect.until()));
    }

    /** The replicas know the request of a guest by another number than this node does. */
    private void ask(final Change change) {
        final Owner owner = requests.ownerOf(change.requestNumber());
        replica.ask(
                new Change(change.kind(), owner.requestNumber(), change.key(), change.until(), change.value()),
                guests.senderOf(owner),
                outcome -> onAnswered(new Answered(change.requestNumber(), outcome)));
    }

    @Override
    public void compareLater() {
        if (!timers.isTimerActive(Compare.class)) {
            timers.startSingleTimer(Compare.class, new Compare(), COMPARE_AGAIN_AFTER);
        }
    }

    private void lookAtThreadsLater() {
        if (!timers.isTimerActive(TableSignal.LookAtThreads.class)) {
            timers.startSingleTimer(TableSignal.LookAtThreads.class, new TableSignal.LookAtThreads(), THREADS_INTERVAL);
        }
    }

    @Override
    public void tell(final TableEffect.Tell effect) {
        final Claim claim = claims.get(effect.requestNumber());
        final Event event = eventOf(claim.key, effect);
        LOCK.debug("{}: {}", name, event);
        if (isLast(effect.notice())) {
            replica.writes.onOver(effect.requestNumber(), effect.notice() == Notice.LOST);
            forget(effect.requestNumber(), claim);
        }
        if (effect.notice() == Notice.GRANTED && !claim.isOfGuest) {
            final HeldLocks.Term term = replica.writes.onGranted(effect.requestNumber());
            Optional.ofNullable(claim.caller).ifPresent(caller -> caller.onTerm(term));
            holders.onGranted(effect.requestNumber(), claim.owner);
            if (claim.caller != null && claim.caller.isHeldByThread()) {
                lookAtThreadsLater();
            }
        }
        if (effect.notice() == Notice.GRANTED) {
            shownTokens.show(
                    effect.requestNumber(),
                    fences.resolve(claim.key),
                    effect.token(),
                    tenure == null ? () -> false : tenure::isInForce);
        }
        if (claim.caller == null) {
            if (effect.notice() == Notice.GRANTED || effect.notice() == Notice.SUSPENDED) {
                repeated.onTold(effect.requestNumber(), event);
            }
            claim.owner.tell(event);
        } else {
            claim.caller.on(event, tenure);
        }
    }

    private Event notServing(final String key) {
        return new LockTable.NotGranted(key, Reason.NOT_SERVING, whyNotServing());
    }

    private String whyNotServing() {
        return ended.isEmpty()
                ? NodeServices.of(node)
                        .registry()
                        .reasonOf(LockEngine.TABLES.groupOf(name))
                        .or(watch::delayOfLease)
                        .orElse("the ring has not confirmed the request in time")
                : ended.orElseThrow().explanation();
    }

    private Event eventOf(final String key, final TableEffect.Tell effect) {
        return switch (effect.notice()) {
            case GRANTED -> new LockTable.Granted(key, effect.token());
            case SUSPENDED -> new LockTable.Suspended(key);
            case WANTED_SHARED -> new LockTable.Wanted(key, Mode.SHARED);
            case WANTED_ALONE -> new LockTable.Wanted(key, Mode.EXCLUSIVE);
            case LOST -> new LockTable.Lost(key);
            case RELEASED -> new LockTable.Released(key);
            case BUSY -> new LockTable.NotGranted(key, Reason.BUSY, "others hold the lock or wait for it");
            case TAKEOVER -> new LockTable.NotGranted(key, Reason.NOT_SERVING, LockEngine.TAKEOVER);
            case STARTING -> new LockTable.NotGranted(key, Reason.NOT_SERVING, LockEngine.STARTING);
            case SUSPENDED_TABLE -> notServing(key);
            case FULL -> new LockTable.NotGranted(key, Reason.FULL, room.refusal());
        };
    }

    private static boolean isLast(final Notice notice) {
        return switch (notice) {
            case GRANTED, SUSPENDED, WANTED_SHARED, WANTED_ALONE -> false;
            case LOST, RELEASED, BUSY, TAKEOVER, STARTING, SUSPENDED_TABLE, FULL -> true;
        };
    }

    private void forget(final long number, final Claim claim) {
        timers.cancel(number);
        claims.remove(number);
        repeated.onOver(number);
        holders.onOver(number);
        shownTokens.hide(number);
        if (claim.owner == null) {
            return;
        }
        final TreeMap<String, Long> numbers = numbersOf.get(claim.owner);
        numbers.remove(claim.key);
        if (numbers.isEmpty()) {
            numbersOf.remove(claim.owner);
            getContext().unwatch(claim.owner);
        }
    }
}
