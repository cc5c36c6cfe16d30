/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cfg;

import io.totemic.cfg.core.ShutdownEffect;
import io.totemic.cfg.core.ShutdownVote;
import io.totemic.protocol.Effects;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Asks clients whether the node may shut down, and shuts it down; accepts {@link Cfg.Command}. Its core is
 * {@link ShutdownVote}.
 */
public final class CfgActor extends AbstractBehavior<Cfg.Command> {

    /** Same as Corosync's {@code cfg.shutdown_timeout}. */
    private static final Duration TIME_TO_ANSWER = Duration.ofSeconds(5);

    private final TimerScheduler<Cfg.Command> timers;
    private final Runnable shutDown;
    private final ShutdownVote vote = new ShutdownVote();
    private final Effects<ShutdownEffect> effects = new Effects<>();
    private final Map<ActorRef<Cfg.Notification>, Long> numbers = new HashMap<>();
    private final TreeMap<Long, ActorRef<Cfg.Notification>> clients = new TreeMap<>();
    private long lastNumber;

    /**
     * The behaviour of a vote without voters.
     *
     * @param shutDown shuts the node down; must not block
     */
    public static Behavior<Cfg.Command> create(final Runnable shutDown) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new CfgActor(context, timers, shutDown)));
    }

    private CfgActor(
            final ActorContext<Cfg.Command> context,
            final TimerScheduler<Cfg.Command> timers,
            final Runnable shutDown) {
        super(context);
        this.timers = timers;
        this.shutDown = shutDown;
    }

    @Override
    public Receive<Cfg.Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Cfg.TryShutdown.class, m -> {
                    vote.onRequest(numberOf(m.client()), m.kind(), effects);
                    return applied();
                })
                .onMessage(Cfg.Track.class, m -> {
                    vote.onVoter(numberOf(m.client()), effects);
                    return applied();
                })
                .onMessage(Cfg.Untrack.class, m -> {
                    vote.onGone(numberOf(m.client()), effects);
                    return applied();
                })
                .onMessage(Cfg.GiveOpinion.class, m -> {
                    m.client().tell(new Cfg.OpinionTaken(vote.onOpinion(numberOf(m.client()), m.isFor(), effects)));
                    return applied();
                })
                .onMessage(Cfg.ClientEnded.class, m -> {
                    final long number = numbers.remove(m.client());
                    clients.remove(number);
                    vote.onGone(number, effects);
                    return applied();
                })
                .onMessage(Cfg.TimeIsOver.class, m -> {
                    vote.onTimeout(effects);
                    return applied();
                })
                .build();
    }

    private long numberOf(final ActorRef<Cfg.Notification> client) {
        return numbers.computeIfAbsent(client, key -> {
            getContext().watchWith(key, new Cfg.ClientEnded(key));
            clients.put(++lastNumber, key);
            return lastNumber;
        });
    }

    private Behavior<Cfg.Command> applied() {
        effects.drainTo(this::apply);
        if (!vote.isOpen()) {
            timers.cancel(new Cfg.TimeIsOver());
        } else if (!timers.isTimerActive(new Cfg.TimeIsOver())) {
            timers.startSingleTimer(new Cfg.TimeIsOver(), TIME_TO_ANSWER);
        }
        return this;
    }

    private void apply(final ShutdownEffect effect) {
        if (effect instanceof ShutdownEffect.Ask ask) {
            tell(ask.voter(), new Cfg.Asked(ask.kind(), ask.isOver()));
        } else if (effect instanceof ShutdownEffect.Answer answer) {
            tell(answer.requester(), new Cfg.Answered(answer.answer()));
        } else {
            shutDown.run();
        }
    }

    private void tell(final long number, final Cfg.Notification received) {
        final ActorRef<Cfg.Notification> client = clients.get(number);
        if (client != null) {
            client.tell(received);
        }
    }
}
