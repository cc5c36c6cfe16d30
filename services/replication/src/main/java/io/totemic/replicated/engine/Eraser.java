/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.ByteGroup;
import io.totemic.calls.ServiceEnd;
import io.totemic.protocol.NodeSet;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.engine.ReplicaSignal.Erased;
import io.totemic.replicated.engine.ReplicaSignal.ErasureOverdue;
import io.totemic.replicated.engine.ReplicaSignal.EventReceived;
import io.totemic.replicated.engine.ReplicaSignal.NodeEnded;
import io.totemic.replicated.engine.core.Erasure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** The end of a replica whose state was destroyed: it erases its files, and stays until the others have done so too. */
final class Eraser<S, C, R> {

    /** How long a disk may take, here or on another node. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Erasure erasure;
    private final ByteGroup group;
    private final GroupLine<S, C, R> line;
    /** Null until the disk of this node has answered. */
    private Erased<S, C, R> here;

    private boolean hasEnded;

    /** Begins to erase. */
    Eraser(
            final ActorContext<Command<S, C, R>> context,
            final TimerScheduler<Command<S, C, R>> timers,
            final Erasure erasure,
            final ByteGroup group,
            final GroupLine<S, C, R> line,
            final StartingReplica.Resources resources) {
        this.erasure = erasure;
        this.group = group;
        this.line = line;
        context.pipeToSelf(resources.erase(group.name()), (done, failure) -> new Erased<>(failure));
        timers.startSingleTimer(new ErasureOverdue<>(), PATIENCE);
    }

    /** Returns, once, why the replica has ended. It has left its group then. */
    Optional<ServiceEnd> on(final Command<S, C, R> message) {
        if (hasEnded) {
            return Optional.empty();
        }
        if (message instanceof EventReceived<S, C, R> received) {
            erasure.onEvent(received.event());
            line.onConsumed(received.event());
            line.acknowledge();
        } else if (message instanceof Erased<S, C, R> erased) {
            here = erased;
            group.port()
                    .multicastOnCredit(
                            List.of(erasure.report(erased.failure() == null).encode()), () -> {});
        }
        hasEnded = (here != null && erasure.isOver())
                || message instanceof ErasureOverdue<S, C, R>
                || message instanceof NodeEnded<S, C, R>;
        if (!hasEnded) {
            return Optional.empty();
        }
        group.leave();
        return Optional.of(outcome());
    }

    private ServiceEnd outcome() {
        final NodeSet nodes = erasure.unconfirmed();
        if (here != null && here.failure() != null) {
            return partly(", but its files remain on this node: " + here.failure());
        }
        return nodes.isEmpty()
                ? ServiceEnd.DESTROYED
                : partly(
                        ", but may remain on " + Reasons.named(nodes) + ". Open it on all nodes, and destroy it again");
    }

    private static ServiceEnd partly(final String doubt) {
        return ServiceEnd.Kind.PARTLY_DESTROYED.because(ServiceEnd.DESTROYED.explanation() + doubt);
    }
}
