/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;

/**
 * Tells the proxy of a typed singleton on this node where each new instance is. Pekko's proxy looks for one only when
 * another node becomes the oldest. But a singleton that has lost its lease starts again on the same node, and would
 * never receive a message again (decision 0052).
 */
final class SingletonFinder extends AbstractBehavior<SingletonFinder.Command> {

    /** Pekko names the lease of a singleton after the path of its manager. */
    private static final Pattern LEASE_NAME = Pattern.compile(".*-singleton-.*/system/singletonManager([^/]+)");

    private static final Duration LOOK_INTERVAL = Duration.ofSeconds(1);

    sealed interface Command {}

    private record Look() implements Command {}

    private record Answered(ActorIdentity identity) implements Command {}

    private record InstanceEnded() implements Command {}

    private final TimerScheduler<Command> timers;
    private final String name;
    private final ActorSystem system;
    private final Cluster cluster;
    private final ActorRef<ActorIdentity> answers;

    /** The name of the typed singleton that this lease is for; empty for all other leases. */
    static Optional<String> singletonOf(final String leaseName) {
        final Matcher matcher = LEASE_NAME.matcher(leaseName);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    static Behavior<Command> create(final String name) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new SingletonFinder(context, timers, name)));
    }

    private SingletonFinder(
            final ActorContext<Command> context, final TimerScheduler<Command> timers, final String name) {
        super(context);
        this.timers = timers;
        this.name = name;
        system = context.getSystem().classicSystem();
        cluster = Cluster.get(system);
        answers = context.messageAdapter(ActorIdentity.class, Answered::new);
        search();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Look.class, m -> onLook())
                .onMessage(Answered.class, m -> onAnswered(m.identity))
                .onMessage(InstanceEnded.class, m -> search())
                .build();
    }

    private Behavior<Command> search() {
        timers.startTimerWithFixedDelay(Look.class, new Look(), LOOK_INTERVAL);
        return this;
    }

    private Behavior<Command> onLook() {
        for (final Member member : cluster.state().getMembers()) {
            if (member.dataCenter().equals(cluster.selfDataCenter())) {
                system.actorSelection(member.address() + "/system/singletonManager" + name + "/" + name)
                        .tell(new Identify(name), Adapter.toClassic(answers));
            }
        }
        return this;
    }

    private Behavior<Command> onAnswered(final ActorIdentity identity) {
        if (identity.getActorRef().isPresent() && timers.isTimerActive(Look.class)) {
            timers.cancel(Look.class);
            getContext().watchWith(Adapter.toTyped(identity.getActorRef().get()), new InstanceEnded());
            system.actorSelection("/system/singletonProxy" + name + "-no-dc").tell(identity, system.deadLetters());
        }
        return this;
    }
}
