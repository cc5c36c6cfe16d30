/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.queue.core.QueueCommand;
import io.totemic.queue.core.QueueResult;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.Suspensions;
import io.totemic.replicated.engine.Observation;
import io.totemic.replicated.engine.ReplicatedService;
import io.totemic.spi.GuestCall;
import io.totemic.spi.Visit;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The consumers of the guests that this node hosts. They outlive this node, so they are neither drained nor cut off
 * with it. Part of the actor.
 */
final class GuestConsumers {

    private static final class Hosted {
        private final LocalConsumers consumers;
        private boolean isListed;

        private Hosted(final LocalConsumers consumers) {
            this.consumers = consumers;
        }
    }

    private final ActorRef<QueueSignal> actor;
    private final ReplicatedService<QueueState, QueueCommand, QueueResult> replica;
    private final Suspensions suspensions;
    private final BiConsumer<QueueCommand, Optional<GuestCall>> sender;
    private final Map<Visit, Hosted> byVisit = new LinkedHashMap<>();

    GuestConsumers(
            final ActorRef<QueueSignal> actor,
            final ReplicatedService<QueueState, QueueCommand, QueueResult> replica,
            final Suspensions suspensions,
            final BiConsumer<QueueCommand, Optional<GuestCall>> sender) {
        this.suspensions = suspensions;
        this.actor = actor;
        this.replica = replica;
        this.sender = sender;
    }

    void on(final Visit visit, final QueueSignal message) {
        if (visit.standing().isFinal()) {
            if (message instanceof QueueSignal.Consume consume) {
                consume.onOver().run();
            }
            return;
        }
        final Hosted hosted = byVisit.computeIfAbsent(visit, this::host);
        hosted.isListed |= message instanceof QueueSignal.Listed;
        hosted.consumers.on(message);
    }

    private Hosted host(final Visit visit) {
        final Consumer<QueueSignal> self = signal -> actor.tell(new QueueSignal.OfGuest(visit, signal));
        final Optional<GuestCall> guest = Optional.of(GuestCall.of(visit));
        return new Hosted(new LocalConsumers(self, replica, suspensions, command -> sender.accept(command, guest)));
    }

    void review() {
        for (final Iterator<Map.Entry<Visit, Hosted>> all = byVisit.entrySet().iterator(); all.hasNext(); ) {
            final Map.Entry<Visit, Hosted> each = all.next();
            final Visit visit = each.getKey();
            final LocalConsumers consumers = each.getValue().consumers;
            if (visit.standing().isFinal()) {
                all.remove();
                consumers.abandon();
            } else if (each.getValue().isListed && visit.isHosted()) {
                // A state from before the attach could lack jobs that the client has had from its earlier host.
                replica.latest()
                        .map(Observation::view)
                        .filter(view -> view.isServing() && view.place().compareTo(visit.hostedAt()) >= 0)
                        .ifPresent(view ->
                                consumers.onState(view.state(), visit.member().orElseThrow()));
                consumers.forgetClosed();
            }
        }
    }
}
