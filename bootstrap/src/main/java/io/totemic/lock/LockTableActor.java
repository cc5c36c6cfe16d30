/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.TotemicNode;
import io.totemic.WholeSteps;
import io.totemic.lock.LockTable.Acquire;
import io.totemic.lock.LockTable.Answered;
import io.totemic.lock.LockTable.Call;
import io.totemic.lock.LockTable.Command;
import io.totemic.lock.LockTable.Compare;
import io.totemic.lock.LockTable.Event;
import io.totemic.lock.LockTable.GetState;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.LockTable.OwnerEnded;
import io.totemic.lock.LockTable.PatienceOver;
import io.totemic.lock.LockTable.Reason;
import io.totemic.lock.LockTable.Release;
import io.totemic.lock.LockTable.Viewed;
import io.totemic.lock.LockTable.Watched;
import io.totemic.lock.LockTableMachine.Change;
import io.totemic.lock.LockTableMachine.Kind;
import io.totemic.lock.core.TableEffect;
import io.totemic.lock.core.TableEffect.Notice;
import io.totemic.lock.core.TableRequests;
import io.totemic.lock.core.TableState;
import io.totemic.lock.core.TableState.Outcome;
import io.totemic.lock.core.Token;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.QuorumLease;
import io.totemic.quorum.VoteQuorum;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.Subscribe;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.Role;
import io.totemic.replicated.core.NewLife;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The lock table of one node: a replica of its state, {@link TableRequests}, and a {@link RingWatch}. */
final class LockTableActor extends AbstractBehavior<Command> implements TableEffect.Handler {

    /** As for a single lock: a table loses nothing if no other node knows it. */
    private static final Duration HAND_OVER = Duration.ofSeconds(2);

    private static final Duration COMPARE_AGAIN_AFTER = Duration.ofMillis(100);

    /** Pekko's timers accept no more than 248 days. */
    private static final Duration PATIENCE_MAX = Duration.ofDays(200);

    private static final Logger LOCK = LoggerFactory.getLogger("totemic.LOCK");

    private record Claim(String key, ActorRef<Event> owner) {}

    private final String name;
    private final TimerScheduler<Command> timers;
    private final ActorRef<ReplicatedStateMachine.Command<TableState, Change, Outcome>> replica;
    private final CompletableFuture<QuorumLease> lease;
    private final TableRequests requests = new TableRequests();
    private final Effects<TableEffect> effects = new Effects<>();
    private final TreeMap<Long, Claim> claims = new TreeMap<>();
    private final Map<ActorRef<Event>, TreeMap<String, Long>> numbersOf = new HashMap<>();
    private final RingWatch<Command> watch;
    private View<TableState> view;

    static Behavior<Command> create(final TotemicNode node, final String name) {
        return WholeSteps.only(Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new LockTableActor(context, timers, node, name))));
    }

    @SuppressWarnings("unchecked") // adapters need a class, which has no type parameters
    private LockTableActor(
            final ActorContext<Command> context,
            final TimerScheduler<Command> timers,
            final TotemicNode node,
            final String name) {
        super(context);
        this.name = name;
        this.timers = timers;
        watch = new RingWatch<>(node, timers, Watched::new);
        lease = node.quorum().lease().toCompletableFuture();
        replica = context.spawn(
                ReplicatedStateMachine.create(
                        node,
                        LockTable.GROUP_PREFIX + name,
                        new LockTableMachine(),
                        ReplicationSettings.of(LockTableMachine.CHANGES, LockTableMachine.STATES)
                                .withNewLife(NewLife.WHEN_QUORATE)
                                .withHandOver(HAND_OVER)),
                "replica");
        // The table stops when its replica stops, and so do owners that watch the table.
        context.watch(replica);
        replica.tell(
                new Subscribe<>(context.messageAdapter((Class<View<TableState>>) (Class<?>) View.class, Viewed::new)));
        node.quorum()
                .subscribe(context.messageAdapter(
                        VoteQuorum.VerdictChanged.class,
                        verdict -> new Watched(new RingWatch.VerdictReceived(verdict))));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::onMessage)
                .onSignal(Terminated.class, replicaEnded -> Behaviors.stopped())
                .onSignal(PostStop.class, signal -> {
                    requests.onStopped(effects);
                    effects.drainTo(effect -> effect.applyTo(this));
                    return this;
                })
                .build();
    }

    private Behavior<Command> onMessage(final Command message) {
        if (message instanceof Acquire acquire) {
            onAcquire(acquire);
        } else if (message instanceof Release release) {
            final Long number =
                    numbersOf.getOrDefault(release.owner(), new TreeMap<>()).get(release.key());
            if (number != null) {
                requests.onRelease(number, effects);
            }
        } else if (message instanceof Answered answered) {
            onAnswered(answered);
        } else if (message instanceof Viewed viewed) {
            view = viewed.view();
            watch.onView(view);
            onNews();
        } else if (message instanceof Watched watched) {
            watch.on(watched.signal());
            onNews();
        } else if (message instanceof PatienceOver over) {
            requests.onPatienceOver(over.requestNumber(), effects);
        } else if (message instanceof OwnerEnded ended) {
            List.copyOf(numbersOf.getOrDefault(ended.owner(), new TreeMap<>()).values())
                    .forEach(number -> requests.onRelease(number, effects));
        } else if (message instanceof Compare) {
            requests.compareAll(effects);
        } else if (message instanceof GetState get) {
            get.replyTo().tell(stateOf(get.key()));
        } else if (message instanceof Call call) {
            final ActorRef<Event> owner =
                    getContext().spawnAnonymous(CallerActor.create(getContext().getSelf(), lease, call.attempt()));
            onAcquire(new Acquire(call.key(), call.mode(), call.patience(), owner));
        }
        effects.drainTo(effect -> effect.applyTo(this));
        return this;
    }

    private void onAcquire(final Acquire acquire) {
        final TreeMap<String, Long> numbers = numbersOf.computeIfAbsent(acquire.owner(), owner -> {
            getContext().watchWith(owner, new OwnerEnded(owner));
            return new TreeMap<>();
        });
        if (numbers.containsKey(acquire.key())) {
            return;
        }
        final Duration patience = acquire.patience();
        final boolean isPatient = patience == null || !patience.isZero();
        final long number = requests.onAcquire(acquire.key(), acquire.mode() == Mode.SHARED, isPatient, effects);
        numbers.put(acquire.key(), number);
        claims.put(number, new Claim(acquire.key(), acquire.owner()));
        if (isPatient && patience != null && patience.compareTo(PATIENCE_MAX) < 0) {
            timers.startSingleTimer(number, new PatienceOver(number), patience);
        }
    }

    private void onNews() {
        switch (watch.standing()) {
            case IN_FORCE -> {
                requests.onState(view.state(), LockTableMachine.tokenOf(view.place()), view.self(), effects);
                if (watch.isSettled()) {
                    requests.onSettled(effects);
                }
            }
            case AGREEING -> requests.onAgreeing();
            case SUSPENDED -> requests.onSuspended(effects);
        }
    }

    private void onAnswered(final Answered answered) {
        if (answered.requestNumber() == 0) {
            requests.onSettleAnswered();
            onNews();
        } else {
            requests.onAnswered(answered.requestNumber(), answered.outcome(), effects);
        }
    }

    private LockTable.State stateOf(final String key) {
        if (view == null) {
            return new LockTable.State(Role.SUSPENDED, List.of(), 0);
        }
        final boolean isOutdated = view.isServing() && !watch.isSameRing();
        final List<NodeId> holders = view.state().holders(key);
        return new LockTable.State(
                isOutdated ? Role.SUSPENDED : view.role(), holders, view.state().requests(key) - holders.size());
    }

    @Override
    public void askAcquire(final TableEffect.AskAcquire effect) {
        final Kind kind = effect.isShared()
                ? effect.isPatient() ? Kind.SHARE : Kind.SHARE_IF_FREE
                : effect.isPatient() ? Kind.TAKE : Kind.TAKE_IF_FREE;
        ask(new Change(kind, effect.requestNumber(), effect.key(), Token.NONE));
    }

    @Override
    public void askRelease(final TableEffect.AskRelease effect) {
        ask(new Change(Kind.RELEASE, effect.requestNumber(), effect.key(), Token.NONE));
    }

    @Override
    public void askSettle(final TableEffect.AskSettle effect) {
        ask(new Change(Kind.SETTLE, 0, "", effect.until()));
    }

    private void ask(final Change change) {
        final ActorRef<Command> self = getContext().getSelf();
        replica.tell(ReplicatedStateMachine.execute(
                change,
                answer -> self.tell(new Answered(
                        change.requestNumber(), answer instanceof Done<Outcome> done ? done.result() : null))));
    }

    @Override
    public void compareLater() {
        if (!timers.isTimerActive(Compare.class)) {
            timers.startSingleTimer(Compare.class, new Compare(), COMPARE_AGAIN_AFTER);
        }
    }

    @Override
    public void tell(final TableEffect.Tell effect) {
        final Claim claim = claims.get(effect.requestNumber());
        final Event event = eventOf(claim.key, effect);
        LOCK.debug("{}: {}", name, event);
        if (isLast(effect.notice())) {
            forget(effect.requestNumber(), claim);
        }
        claim.owner.tell(event);
    }

    private static Event eventOf(final String key, final TableEffect.Tell effect) {
        return switch (effect.notice()) {
            case GRANTED ->
                new LockTable.Granted(
                        key, new Place(effect.token().life(), effect.token().index()));
            case SUSPENDED -> new LockTable.Suspended(key);
            case WANTED_SHARED -> new LockTable.Wanted(key, Mode.SHARED);
            case WANTED_ALONE -> new LockTable.Wanted(key, Mode.EXCLUSIVE);
            case LOST -> new LockTable.Lost(key);
            case RELEASED -> new LockTable.Released(key);
            case BUSY -> new LockTable.NotGranted(key, Reason.BUSY);
            case SUSPENDED_TABLE -> new LockTable.NotGranted(key, Reason.NOT_SERVING);
            case FULL -> new LockTable.NotGranted(key, Reason.FULL);
        };
    }

    private static boolean isLast(final Notice notice) {
        return switch (notice) {
            case GRANTED, SUSPENDED, WANTED_SHARED, WANTED_ALONE -> false;
            case LOST, RELEASED, BUSY, SUSPENDED_TABLE, FULL -> true;
        };
    }

    private void forget(final long number, final Claim claim) {
        timers.cancel(number);
        claims.remove(number);
        final TreeMap<String, Long> numbers = numbersOf.get(claim.owner);
        numbers.remove(claim.key);
        if (numbers.isEmpty()) {
            numbersOf.remove(claim.owner);
            getContext().unwatch(claim.owner);
        }
    }
}
