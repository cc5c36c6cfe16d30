/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.TotemicNode;
import io.totemic.async.OpenWrites;
import io.totemic.calls.OwnProps;
import io.totemic.lock.core.RoundProbe;
import io.totemic.protocol.QuorumLease;
import io.totemic.protocol.RingId;
import io.totemic.protocol.VerdictChanged;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.ReplicatedType;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.Role;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.Usage;
import io.totemic.replicated.core.NewLife;
import io.totemic.replicated.engine.Absences;
import io.totemic.replicated.engine.Observation;
import io.totemic.replicated.engine.ReplicaClient;
import io.totemic.replicated.engine.Request;
import io.totemic.spi.GuestCall;
import io.totemic.spi.GuestRequest;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The replica of a lock or of a table, and the watch over what its views are worth. Part of their actor, which passes
 * each signal back to {@link #on}.
 */
final class LockReplica<S, C, R> {
    /** How long a node that leaves waits until another node knows the queues. If none does, no lock is lost. */
    private static final Duration HAND_OVER = Duration.ofSeconds(2);

    /** A map that does not serve must not keep the locks of its node for ever. */
    private static final Duration WRITES_OVER_WITHIN = Duration.ofSeconds(5);

    sealed interface Signal<S, R> {}

    private record ForClient<S, R>(ReplicaClient.Signal<S, R> signal) implements Signal<S, R> {}

    private record ForWatch<S, R>(RingWatch.Signal signal) implements Signal<S, R> {}

    private record StoodAside<S, R>() implements Signal<S, R> {}

    /** A step that lets others have a lock, and the writes for which it has waited. */
    private record WritesOver<S, R>(OpenWrites writes, Runnable step) implements Signal<S, R> {}

    private record ProbeDue<S, R>() implements Signal<S, R> {}

    private record ProbeAnswered<S, R>() implements Signal<S, R> {}

    final ReplicaClient<S, C, R> client;
    final RingWatch<?> watch;
    final Absences absences;
    final GuardedWrites writes;
    private final Runnable onNews;
    private final RoundProbe probe = new RoundProbe();
    private final Consumer<Signal<S, R>> toSelf;
    private final BiConsumer<Signal<S, R>, Duration> later;
    private final Consumer<Object> cancelTimer;
    private final Set<WritesOver<S, R>> awaited = new LinkedHashSet<>();

    private Optional<Duration> runningTick = Optional.empty();
    private Observation<S> observed;
    private View<S> view;

    /** The commands have no timeout, since each owner has its own. */
    static <S, C, R> ReplicatedType<S, C, R> typeOf(
            final String group, final StateMachine<S, C, R> machine, final ReplicationSettings<S, C> codecs) {
        final var settings = codecs.withNewLife(NewLife.WHEN_QUORATE).withHandOver(HAND_OVER);
        return new ReplicatedType<>(
                group, machine, settings, Optional.empty(), ChronoUnit.FOREVER.getDuration(), Usage.CALLS);
    }

    /** {@code onNews} runs when the view or its worth may have changed. */
    <M> LockReplica(
            final ActorContext<M> context,
            final TimerScheduler<M> timers,
            final Function<Signal<S, R>, M> wrap,
            final TotemicNode node,
            final ReplicatedType<S, C, R> type,
            final Duration takeoverDelay,
            final Runnable onNews) {
        this.onNews = onNews;
        final ActorRef<M> self = context.getSelf();
        final Function<RingWatch.Signal, M> forWatch = wrap.compose(ForWatch::new);
        final boolean expectsClients = context.getSystem().settings().config().getBoolean(ProxyLock.EXPECTED);
        watch = new RingWatch<>(node, takeoverDelay, expectsClients, timers, forWatch);
        writes = new GuardedWrites(
                NodeServices.of(node).resources().terms(), () -> watch.lease().nowNs());
        toSelf = signal -> self.tell(wrap.apply(signal));
        later = (signal, delay) -> timers.startSingleTimer(signal, wrap.apply(signal), delay);
        cancelTimer = timers::cancel;
        absences = new Absences(() -> toSelf.accept(new StoodAside<>()));

        final var props = OwnProps.BESIDE_PARENT;
        final var kept = NodeServices.of(node).registry().keeping().noteOf(type.group());
        client = new ReplicaClient<>(
                context, timers, wrap.compose(ForClient::new), node, type, props, absences, kept, this::onObserved);
        node.quorum()
                .subscribe(context.messageAdapter(
                        VerdictChanged.class, verdict -> forWatch.apply(new RingWatch.VerdictReceived(verdict))));
    }

    static <S, R> Signal<S, R> signalOf(final GuestRequest request) {
        return new ForClient<>(ReplicaClient.signalOf(request));
    }

    void on(final Signal<S, R> signal) {
        if (signal instanceof ForClient<S, R> wrapped) {
            client.on(wrapped.signal);
        } else if (signal instanceof ForWatch<S, R> wrapped) {
            watch.on(wrapped.signal);
            onNews.run();
        } else if (signal instanceof StoodAside<S, R>) {
            suspendHolders();
        } else if (signal instanceof ProbeAnswered<S, R>) {
            probe.onAnswer();
        } else if (signal instanceof ProbeDue<S, R>) {
            onProbeDue();
        } else if (signal instanceof WritesOver<S, R> over && awaited.remove(over)) {
            cancelTimer.accept(over);
            over.writes.giveUp();
            over.step.run();
        }
        if (watch.standing() == RingWatch.Standing.AGREEING) {
            scheduleProbe();
        }
    }

    private void scheduleProbe() {
        final Duration tick = watch.warningDeadline().dividedBy(RoundProbe.TICKS_PER_LIMIT);
        // A member with shorter timers may have joined since the running tick began.
        if (runningTick.isEmpty() || tick.compareTo(runningTick.get()) < 0) {
            runningTick = Optional.of(tick);
            later.accept(new ProbeDue<>(), tick);
        }
    }

    private void onProbeDue() {
        runningTick = Optional.empty();
        if (watch.standing() == RingWatch.Standing.AGREEING) {
            switch (probe.onTick()) {
                case PROBE -> client.probe(() -> toSelf.accept(new ProbeAnswered<>()));
                case WAIT -> {}
                case SUSPEND -> giveUpReplica();
            }
        }
    }

    private void giveUpReplica() {
        suspendHolders();
        absences.reportOverdue();
    }

    private void suspendHolders() {
        watch.onOwnReplicaAside();
        observed().ifPresent(this::onObserved);
    }

    private void onObserved(final Observation<S> observation) {
        observed = observation;
        view = absences.viewOf(observation);
        if (absences.takeOther(observation)) {
            watch.onReplicaAside();
        }
        watch.onView(view);
        onNews.run();
    }

    /** Runs a step that lets others have this lock, once each write that was called under it is made or given up. */
    void afterWrites(final long number, final Runnable step) {
        final OpenWrites open = writes.openUnder(number);
        if (watch.standing() == RingWatch.Standing.SUSPENDED) {
            open.giveUp();
        }
        final CompletableFuture<Void> over = open.whenOver();
        if (over.isDone()) {
            step.run();
            return;
        }
        final WritesOver<S, R> signal = new WritesOver<>(open, step);
        awaited.add(signal);
        later.accept(signal, WRITES_OVER_WITHIN);
        final var _ = over.thenRun(() -> toSelf.accept(signal));
    }

    /** Others may be granted the locks, so no release waits any longer. */
    void onSuspended() {
        writes.onSuspended();
        awaited.forEach(signal -> signal.writes.giveUp());
    }

    /** Says what the locks are worth to the writes under them. Call it when the holders have been told of all news. */
    void updateWrites() {
        if (watch.standing() == RingWatch.Standing.IN_FORCE) {
            writes.onConfirmed(whileInForce());
        }
    }

    /** Tells any thread whether the view that is in force now still is. */
    BooleanSupplier whileInForce() {
        final QuorumLease lease = watch.lease();
        final RingId ring = view.ring();
        final long absence = observed.ownAbsences();
        return () -> lease.isHeldOn(ring) && !absences.hasBegunAfter(absence);
    }

    Optional<Observation<S>> observed() {
        return Optional.ofNullable(observed);
    }

    /** Null until something was observed. */
    View<S> view() {
        return view;
    }

    /** The role of the view, unless votequorum already knows that its ring has ended. */
    Role role() {
        return view.isServing() && !watch.isSameRing() ? Role.SUSPENDED : view.role();
    }

    /**
     * Asks for a change, for a guest if there is one. The result is null if the change may not have been made. A
     * replica that has ended is not asked.
     */
    void ask(final C change, final Optional<GuestCall> guest, final boolean isUrgent, final Consumer<R> onResult) {
        if (observed.ended().isEmpty()) {
            client.add(new Asked<>(change, guest, isUrgent, onResult));
        }
    }

    private record Asked<S, C, R>(C change, Optional<GuestCall> guest, boolean isUrgent, Consumer<R> onResult)
            implements Request<S, C, R> {

        @Override
        public C command(final Observation<S> replica) {
            return change;
        }

        @Override
        public boolean isAdmitted() {
            return true;
        }

        @Override
        public void answer(final Answer<R> answer) {
            onResult.accept(answer instanceof Done<R> done ? done.result() : null);
        }
    }
}
