/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.NamePrefix;
import io.totemic.TotemicNode;
import io.totemic.calls.Callbacks;
import io.totemic.calls.NodeUsers;
import io.totemic.calls.ServiceEnd;
import io.totemic.calls.WholeSteps;
import io.totemic.lock.LockEngine;
import io.totemic.lock.LockTable.Acquire;
import io.totemic.lock.LockTable.Command;
import io.totemic.lock.LockTable.Event;
import io.totemic.lock.LockTable.GetState;
import io.totemic.lock.LockTable.Release;
import io.totemic.lock.core.Owner;
import io.totemic.lock.core.TableEffect;
import io.totemic.lock.core.TableEffect.Notice;
import io.totemic.lock.core.TableRequests;
import io.totemic.lock.core.TableState;
import io.totemic.lock.core.TableState.Outcome;
import io.totemic.lock.engine.Claims.Claim;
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
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.engine.Observation;
import io.totemic.spi.NodeServices;
import io.totemic.spi.ReplicaRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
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

/**
 * The lock table of one node. It connects {@link TableRequests} with a replica of the state and a {@link RingWatch},
 * and passes each message to the part whose job it is.
 */
final class LockTableActor extends AbstractBehavior<Command> implements TableEffect.Handler {

    private static final Duration COMPARE_AGAIN_AFTER = Duration.ofMillis(100);

    private static final String NOT_IN_FORCE = "the lock table is not in force yet";
    private static final Logger LOCK = NodeLoggers.get("totemic.LOCK");

    private final String name;
    private final boolean isSingle;

    private final TimerScheduler<Command> timers;
    private final LockReplica<TableState, Change, Outcome> replica;
    private final TotemicNode node;
    private final Holders holders;

    private final AtomicBoolean isMember = new AtomicBoolean(true);
    private final TableRequests requests = new TableRequests();
    private final Effects<TableEffect> effects = new Effects<>();

    private final TableHandles handles = new TableHandles();
    private final TableStatus status;
    private final RequestTimers requestTimers;
    private final Claims claims;
    private final ActorRequests ofActors;
    private final CallerRequests ofCallers;
    private final HostedGuests guests;

    private final RingWatch<?> watch;
    private final TableRoom room;
    private final ReplicaRegistry.Delay readiness;
    private volatile Caller.Tenure tenure;

    private final ShownTokens shownTokens;

    private final String group;
    private boolean isMemberWatched;
    private boolean isPastAskedFor;

    /** Whether the table has been in a ring with quorum, and waits to come into force for the first time. */
    private boolean isOpening;

    static Behavior<Command> create(final TotemicNode node, final TableForm form, final Duration delay) {
        return WholeSteps.only(Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new LockTableActor(context, timers, node, form, delay))));
    }

    private LockTableActor(
            final ActorContext<Command> context,
            final TimerScheduler<Command> timers,
            final TotemicNode node,
            final TableForm form,
            final Duration delay) {
        super(context);
        name = form.name();
        group = form.group();
        isSingle = form.isSingle();
        this.timers = timers;

        this.node = node;
        shownTokens = new ShownTokens(NodeServices.of(node).resources().fencingTokens());
        requests.onAgreeing();
        room = new TableRoom(NodeServices.of(node).budget(), form.group());
        readiness = NodeServices.of(node).registry().delay(form.group(), NOT_IN_FORCE);
        holders = new Holders(context, node, new Leaving(), Receipt::new);
        replica = new LockReplica<>(context, timers, ForReplica::new, node, form.type(), delay, this::onReplicaNews);
        watch = replica.watch;

        final Duration tick = context.getSystem().settings().config().getDuration("pekko.scheduler.tick-duration");
        final NamePrefix fences = LockEngine.namesFencesByKeys(node, name)
                ? NamePrefix.NONE
                : node.services().prefix();
        status = new TableStatus(node, form.group(), room, replica, watch, requests);
        requestTimers = new RequestTimers(timers, tick, watch, requests, effects);
        claims = new Claims(requestTimers, holders, shownTokens, fences, replica, requests, effects);
        ofActors = new ActorRequests(context, claims, status, replica, requests);
        ofCallers = new CallerRequests(timers, requestTimers, claims, status, replica, requests, effects);
        guests = new HostedGuests(new GuestRequests(claims, requests, effects));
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
                    handles.inOrder().forEach(calls -> calls.stop(status.ended().orElseThrow()));
                    return this;
                })
                .onSignal(PreRestart.class, signal -> {
                    shownTokens.hideAll();
                    end(TableCalls.STOPPED);
                    handles.inOrder().forEach(calls -> getContext().getSelf().tell(new Attach(calls)));
                    return this;
                })
                .build();
    }

    private void end(final ServiceEnd reason) {
        status.onEnded(reason);
        replica.client.reception().end(reason);
        claims.callers().forEach(Caller::onTableEnded);
        requests.onStopped(effects);
        applyEffects();
        holders.close();
        replica.writes.close();
        readiness.close();
        room.close();
    }

    private void vacate(final ServiceEnd reason) {
        status.onEnded(reason);
        replica.client.reception().end(reason);
        claims.callers().forEach(Caller::onTableEnded);

        requests.onLeaving(effects);
        applyEffects();
        claims.callers().stream().filter(caller -> !caller.isReleased()).forEach(Caller::revoke);
        replica.client.send();
        holders.vacate(replica);
    }

    private void applyEffects() {
        effects.drainTo(effect -> effect.applyTo(this));
    }

    private Behavior<Command> onMessage(final Command message) {
        switch (message) {
            case Acquire acquire -> ofActors.onAcquire(acquire);
            case Release release -> ofActors.onRelease(release);
            case Answered answered -> onAnswered(answered);
            case ForReplica wrapped -> replica.on(wrapped.signal());
            case TableSignal.Timeout timeout -> requestTimers.onTimeout(timeout);
            case AnswerDue due -> requestTimers.onAnswerDue(due.requestNumber());
            case TableSignal.Downgrade downgrade -> ofCallers.onDowngrade(downgrade.caller());
            case PatienceOver over -> requests.onPatienceOver(over.requestNumber(), effects);
            case OwnerEnded ended -> ofActors.onEnded(ended.owner());
            case Compare _ -> requests.comparePostponed(effects);
            case TableSignal.LookAtThreads _ -> ofCallers.lookAtThreads();
            case GetState get -> get.replyTo().tell(status.stateOf(get.key()));
            case TableSignal.CallState get -> get.client().accept(status.stateOf(get.key()));
            case Call call -> ofCallers.onCall(call);
            case TableSignal.OfGuest request -> guests.onRequest(request);
            case TableSignal.Listed listed -> guests.onListed(listed.visit());
            case TableSignal.Publish publish -> ofCallers.onPublish(publish.caller(), publish.value());
            case TableSignal.CallLeader call -> status.tellLeader(call.client());
            case Withdraw withdrawn -> ofCallers.onWithdraw(withdrawn.caller());
            default -> onLifeCycle(message);
        }
        if (watch.standing() == RingWatch.Standing.IN_FORCE) {
            guests.admit(() -> tenure.isInForce());
        }
        applyEffects();
        while (ofActors.makeDueRequest()) {
            applyEffects();
        }
        replica.updateWrites();
        if (status.ended().isPresent()) {
            // The last releases go before the departure of the replica.
            replica.client.send();
            holders.letGoIfVacated();
        }
        if (handles.isClosing() && holders.isVacated()) {
            replica.client.closing().handOver();
        }
        return replica.client.closing().isOver() ? Behaviors.stopped() : this;
    }

    private void onLifeCycle(final Command message) {
        if (message instanceof Attach attach) {
            handles.attach(attach.calls());
            attach.calls().shareMemory(NodeServices.of(node).budget().calls());
            attach.calls().callBackOn(Callbacks.of(getContext().getSystem()));
        } else if (message instanceof TableSignal.Watch watching) {
            status.watch(watching.watcher());
        } else if (message instanceof TableSignal.NobodyHasLeft) {
            // If the table is between two rounds, it asks again after them.
            isPastAskedFor = mayBeFirstTable();
            if (isPastAskedFor) {
                watch.onNoPast(replica.view().state().pastUntil());
                onNews();
            }
        } else if (message instanceof Leaving) {
            vacate(ServiceEnd.NODE_ENDED);
        } else if (message instanceof Receipt receipt) {
            holders.onReceipt(receipt.receipt());
        } else if (message instanceof Close close && handles.close(close.calls())) {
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
        status.show();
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
                if (isSingle && !watch.isSettled()) {
                    requests.holdBackGrants();
                }
                final boolean isVouching =
                        !isSingle && replica.observed().orElseThrow().level().vouchesForLocks();
                requests.askHolders(isVouching);
                requests.onState(view.state(), view.place(), view.self(), compared);
                watch.onClients(view.state().clientLostAt(), startOf(view.state()));
                if (!isPastAskedFor && mayBeFirstTable()) {
                    isPastAskedFor = true;
                    final ActorRef<Command> self = getContext().getSelf();
                    NodeServices.of(node).ifNobodyHasLeft(group, () -> self.tell(new TableSignal.NobodyHasLeft()));
                }
                if (watch.isSettled()) {
                    requests.onSettled(effects);
                    requests.allowGrants(compared);
                }
                // The end of the takeover delay goes before the requests that it would have refused.
                compared.drainTo(effects::add);
                final long absence = replica.observed().orElseThrow().ownAbsences();
                if (tenure == null || !tenure.ring().equals(view.ring()) || tenure.absence() != absence) {
                    tenure = new Caller.Tenure(
                            watch.lease(), view.ring(), isMember, replica.absences, absence, isVouching);
                    // Losses first: only what remains granted is confirmed.
                    applyEffects();
                    claims.callers().forEach(caller -> caller.confirm(tenure));
                    shownTokens.confirm(tenure::isInForce);
                }
            }
            case AGREEING -> requests.onAgreeing();
            case SUSPENDED -> {
                replica.onSuspended();
                requests.onSuspended(effects);
                ofCallers.onSuspended();
            }
        }
    }

    /** Whether only a replica that has left the group can have granted a lock of this table. */
    private boolean mayBeFirstTable() {
        // Roles need the wait to gather their nodes. Otherwise the first node would get all of them.
        if (!watch.isOnFirstRing() || name.startsWith(LockEngine.OF_ROLES)) {
            return false;
        }
        final TableState state = replica.view().state();
        return state.isStarting()
                && state.pastUntil().equals(replica.observed().orElseThrow().firstPlace());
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
        if (answered.outcome() == Outcome.QUEUED && claim != null && claim.caller() != null) {
            claim.caller().onQueued();
        }
        if (answered.requestNumber() == 0) {
            requests.onSettleAnswered();
            onNews();
        } else {
            requests.onAnswered(answered.requestNumber(), answered.outcome(), effects);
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
    public void askDoubt(final TableEffect.AskDoubt effect) {
        ask(new Change(Kind.DOUBT, effect.requestNumber(), effect.key(), Place.NONE));
    }

    @Override
    public void vouch(final TableEffect.Vouch effect) {
        replica.ask(new Change(Kind.VOUCH, 0, effect.key(), effect.seen()), Optional.empty(), true, outcome -> {});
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
                concernsOthers(change),
                outcome -> onAnswered(new Answered(change.requestNumber(), outcome)));
    }

    /** Other nodes hear of the taking and releasing of a lock a moment later, unless one of them is in its line. */
    private boolean concernsOthers(final Change change) {
        return change.kind().isNewsForAll()
                || replica.view()
                        .state()
                        .mayHaveOwnerBeside(change.key(), replica.view().self());
    }

    @Override
    public void compareLater() {
        if (!timers.isTimerActive(Compare.class)) {
            timers.startSingleTimer(Compare.class, new Compare(), COMPARE_AGAIN_AFTER);
        }
    }

    @Override
    public void tell(final TableEffect.Tell effect) {
        final long number = effect.requestNumber();
        final Claim claim = claims.get(number);
        final Event event = status.eventOf(claim.key(), effect);
        LOCK.debug("{}: {}", name, event);
        if (effect.notice().isLast()) {
            claims.onOver(number, effect.notice() == Notice.LOST);
        } else if (effect.notice() == Notice.GRANTED) {
            claims.onGranted(number, claim, effect.token(), tenure == null ? () -> false : tenure::isInForce);
        }
        if (claim.caller() == null) {
            ofActors.tell(effect, claim, event);
        } else {
            ofCallers.tell(effect.notice(), claim.caller(), event, tenure);
        }
    }
}
