/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.TotemicNode;
import io.totemic.calls.WholeSteps;
import io.totemic.lock.core.LockEffect;
import io.totemic.lock.core.LockRequests;
import io.totemic.lock.core.LockState;
import io.totemic.lock.engine.LockSignal.ClientEnded;
import io.totemic.lock.engine.LockSignal.Compare;
import io.totemic.lock.engine.LockSignal.ForReplica;
import io.totemic.lock.engine.LockSignal.Leaving;
import io.totemic.lock.engine.LockSignal.Receipt;
import io.totemic.lock.engine.LockSignal.StopAfter;
import io.totemic.lock.engine.SingletonLock.Acquire;
import io.totemic.lock.engine.SingletonLock.Command;
import io.totemic.lock.engine.SingletonLock.Event;
import io.totemic.lock.engine.SingletonLock.Granted;
import io.totemic.lock.engine.SingletonLock.Lost;
import io.totemic.lock.engine.SingletonLock.Release;
import io.totemic.lock.engine.SingletonLock.Released;
import io.totemic.lock.engine.SingletonLock.State;
import io.totemic.lock.engine.SingletonLock.Suspended;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Effects;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.Role;
import io.totemic.replicated.engine.Observation;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;

/** The lock of one node: a replica of its state, {@link LockRequests}, and a {@link RingWatch}. */
final class LockActor extends AbstractBehavior<Command> implements LockEffect.Handler {

    private static final Duration COMPARE_AGAIN_AFTER = Duration.ofMillis(100);

    private static final Logger LOCK = NodeLoggers.get("totemic.LOCK");

    private final String name;
    private final TimerScheduler<Command> timers;
    private final LockReplica<LockState, LockMachine.Change, Boolean> replica;
    private final LockRequests requests;
    private final Effects<LockEffect> effects = new Effects<>();
    private final TreeMap<Long, ActorRef<Event>> owners = new TreeMap<>();
    private final Map<ActorRef<?>, Long> numbers = new HashMap<>();
    private final Set<ActorRef<State>> subscribers = new LinkedHashSet<>();

    private final RepeatedRequests<Acquire, Event> repeated = new RepeatedRequests<>();

    private State known = new State(Role.SUSPENDED, null, 0);
    private final RingWatch<?> watch;
    private final Holders holders;
    private final ShownTokens shownTokens;
    private boolean hasEnded;

    static Behavior<Command> create(final TotemicNode node, final String name, final Duration delay) {
        return WholeSteps.only(Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new LockActor(context, timers, node, name, delay))));
    }

    private LockActor(
            final ActorContext<Command> context,
            final TimerScheduler<Command> timers,
            final TotemicNode node,
            final String name,
            final Duration delay) {
        super(context);
        this.name = name;
        this.timers = timers;
        requests = new LockRequests();
        shownTokens = new ShownTokens(NodeServices.of(node).resources().fencingTokens());

        final var codecs = ReplicationSettings.ofInMemory(LockMachine.CHANGES, LockMachine.STATES);
        final var type = LockReplica.typeOf(LockType.SINGLES.groupOf(name), new LockMachine(), codecs);
        replica = new LockReplica<>(context, timers, ForReplica::new, node, type, delay, this::onNews);
        watch = replica.watch;
        holders = new Holders(context, node, new Leaving(), Receipt::new);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Acquire.class, this::onAcquire)
                .onMessage(Release.class, m -> release(m.owner()))
                .onMessage(Leaving.class, m -> {
                    requests.onLeaving(effects);
                    applied();
                    replica.client.send();
                    holders.vacate(replica);
                    return this;
                })
                .onMessage(Receipt.class, m -> {
                    holders.onReceipt(m.receipt());
                    return this;
                })
                .onMessage(StopAfter.class, m -> {
                    m.user().ifPresent(user -> getContext().watchWith(user, new StopAfter(Optional.empty())));
                    return m.user().isPresent() ? this : Behaviors.stopped();
                })
                .onSignal(PostStop.class, signal -> end())
                .onSignal(PreRestart.class, signal -> {
                    subscribers.forEach(each -> getContext().getSelf().tell(new SingletonLock.Subscribe(each)));
                    return end();
                })
                .onMessage(ForReplica.class, m -> {
                    replica.on(m.signal());
                    return applied();
                })
                .onMessage(SingletonLock.Subscribe.class, m -> {
                    subscribers.add(m.subscriber());
                    getContext().watchWith(m.subscriber(), new ClientEnded(m.subscriber()));
                    m.subscriber().tell(known);
                    return this;
                })
                .onMessage(ClientEnded.class, m -> {
                    subscribers.removeIf(m.client()::equals);
                    return release(m.client());
                })
                .onMessage(Compare.class, m -> {
                    requests.compare(effects);
                    return applied();
                })
                .build();
    }

    private Behavior<Command> end() {
        hasEnded = true;
        shownTokens.hideAll();
        owners.values().forEach(owner -> owner.tell(new Lost()));
        owners.clear();
        numbers.clear();
        holders.close();
        replica.writes.close();
        return this;
    }

    private Behavior<Command> applied() {
        effects.drainTo(effect -> {
            if (!hasEnded) {
                effect.applyTo(this);
            }
        });
        return repeated.takeDue().map(this::onAcquire).orElse(this);
    }

    private Behavior<Command> onAcquire(final Acquire acquire) {
        if (hasEnded) {
            // Not at once, because owners answer a loss with the next request.
            getContext().scheduleOnce(COMPARE_AGAIN_AFTER, acquire.owner(), new Lost());
        } else if (!numbers.containsKey(acquire.owner())) {
            getContext().watchWith(acquire.owner(), new ClientEnded(acquire.owner()));
            final long requestNumber = requests.onAcquire(effects);
            owners.put(requestNumber, acquire.owner());
            numbers.put(acquire.owner(), requestNumber);
        } else {
            repeated.onRepeated(numbers.get(acquire.owner()), acquire).ifPresent(acquire.owner()::tell);
        }
        return applied();
    }

    private Behavior<Command> release(final ActorRef<?> owner) {
        final Long number = numbers.get(owner);
        if (number != null) {
            repeated.onRelease(number);
            replica.afterWrites(number, () -> {
                shownTokens.hide(number);
                replica.writes.onOver(number, false);
                requests.onRelease(number, effects);
                applied();
                // A node that leaves may be waiting for this holder, and the release must go before its departure.
                replica.client.send();
                holders.onOver(number);
            });
        }
        return applied();
    }

    private void onNews() {
        switch (watch.standing()) {
            case IN_FORCE -> {
                final View<LockState> view = replica.view();
                requests.onState(view.state(), view.place(), view.self(), effects);
                if (watch.isSettled()) {
                    requests.onSettled(effects);
                }
            }
            case AGREEING -> requests.onAgreeing();
            case SUSPENDED -> {
                replica.onSuspended();
                requests.onSuspended(effects);
            }
        }
        publish();
        applied();
        replica.updateWrites();
        if (watch.standing() == RingWatch.Standing.IN_FORCE) {
            shownTokens.confirm(replica.whileInForce());
        }
        replica.observed().flatMap(Observation::ended).ifPresent(reason -> end());
    }

    private void publish() {
        final View<LockState> view = replica.view();
        if (view == null) {
            return;
        }

        final State now = new State(
                replica.role(),
                view.state().holder().map(owner -> owner.replica().node()).orElse(null),
                view.state().waiting());
        if (!now.equals(known)) {
            known = now;
            subscribers.forEach(subscriber -> subscriber.tell(known));
        }
    }

    @Override
    public void ask(final LockEffect.Ask effect) {
        final long number = effect.requestNumber();
        replica.ask(
                LockMachine.Change.of(effect.request(), number),
                result -> requests.onAnswered(number, result != null, effects));
    }

    @Override
    public void compareLater(final LockEffect.CompareLater effect) {
        if (!timers.isTimerActive(Compare.class)) {
            timers.startSingleTimer(Compare.class, new Compare(), COMPARE_AGAIN_AFTER);
        }
    }

    @Override
    public void notifyGranted(final LockEffect.TellGranted effect) {
        final Place token = effect.token();
        LOCK.info("{}: held by an actor of this node, token {}", name, token);
        replica.writes.onGranted(effect.requestNumber());
        shownTokens.show(effect.requestNumber(), name, token, replica.whileInForce());
        tellHolder(effect.requestNumber(), new Granted(token));
        holders.onGranted(effect.requestNumber(), owners.get(effect.requestNumber()));
    }

    @Override
    public void notifySuspended(final LockEffect.TellSuspended effect) {
        LOCK.info("{}: its holder on this node is suspended, the node leaves, or has lost the ring or quorum", name);
        shownTokens.hide(effect.requestNumber());
        tellHolder(effect.requestNumber(), new Suspended());
    }

    private void tellHolder(final long number, final Event standing) {
        repeated.onTold(number, standing);
        owners.get(number).tell(standing);
    }

    @Override
    public void notifyLost(final LockEffect.TellLost effect) {
        LOCK.info("{}: passed to others, its holder on this node has lost it", name);
        replica.writes.onOver(effect.requestNumber(), true);
        forget(effect.requestNumber()).tell(new Lost());
        holders.onOver(effect.requestNumber());
    }

    @Override
    public void notifyReleased(final LockEffect.TellReleased effect) {
        LOCK.info("{}: given up on this node", name);
        replica.writes.onOver(effect.requestNumber(), false);
        forget(effect.requestNumber()).tell(new Released());
    }

    private ActorRef<Event> forget(final long number) {
        shownTokens.hide(number);
        repeated.onOver(number);
        final ActorRef<Event> owner = owners.remove(number);
        numbers.remove(owner);
        return owner;
    }
}
