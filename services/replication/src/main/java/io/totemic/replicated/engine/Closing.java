/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.calls.ServiceEnd;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.Refused;
import io.totemic.replicated.ReplicatedStateMachine.TryAgain;
import io.totemic.replicated.ReplicatedStateMachine.Unknown;
import io.totemic.replicated.engine.ReplicaClient.Task;
import io.totemic.replicated.engine.ReplicaSignal.Destroy;
import io.totemic.replicated.engine.ReplicaSignal.OfNode;
import io.totemic.spi.ReplicaCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The two ways in which an application ends a service. Closing lets the pending calls finish, and hands the state over
 * to other nodes, so that a rolling deploy does not lose it. Destroying erases the state on all nodes.
 */
public final class Closing {
    private static final Duration DRAINED_WITHIN = Duration.ofSeconds(1);
    private static final Duration LEFT_WITHIN = Duration.ofSeconds(1);
    private static final Duration ASKED_AGAIN_AFTER = Duration.ofMillis(250);
    private static final String UNCONFIRMED = "not all nodes have confirmed in time that they have erased it";

    private enum Stage {
        OPEN,
        DRAINING,
        OVERDUE,
        HANDING_OVER,
        HANDED_OVER
    }

    private record Destroyer(Future<?> interest, Consumer<Answer<Void>> client) {}

    private final ReplicaClient<?, ?, ?> replica;
    private final Duration timeout;
    private final Runnable announce;
    private final List<Destroyer> destroyers = new ArrayList<>();
    private Stage stage = Stage.OPEN;
    private Optional<ServiceEnd> ended = Optional.empty();
    private Duration left;
    private int asked;
    private long executedBefore;

    // Written by the replica.
    private final AtomicInteger refused = new AtomicInteger();
    private volatile String refusal = "";

    /** {@code announce} lets the next replica of the group on this node wait for the file. */
    Closing(final ReplicaClient<?, ?, ?> replica, final Duration timeout, final Runnable announce) {
        this.replica = replica;
        this.timeout = timeout;
        this.announce = announce;
    }

    /** Lets the pending calls finish, until none has been executed for a second. */
    public void begin() {
        if (stage == Stage.OPEN) {
            stage = Stage.DRAINING;
            announce.run();
            replica.ticks().onLeaving();
            awaitAnswers();
        }
    }

    private void awaitAnswers() {
        executedBefore = replica.executed();
        replica.later(Task.END_DRAINING, DRAINED_WITHIN);
    }

    void onDrainingOver() {
        if (stage == Stage.DRAINING && replica.executed() != executedBefore) {
            awaitAnswers();
        } else if (stage == Stage.DRAINING) {
            stage = Stage.OVERDUE;
        }
    }

    /** Whether it is time for {@link #handOver}. {@code isIdle} speaks of the calls that the service keeps itself. */
    public boolean isDrained(final boolean isIdle) {
        return stage == Stage.OVERDUE || (stage == Stage.DRAINING && isIdle && replica.isIdle());
    }

    /** Has the replica leave when others have its state. Returns false if that has begun before. */
    public boolean handOver() {
        if (stage == Stage.HANDING_OVER || isOver()) {
            return false;
        }
        stage = Stage.HANDING_OVER;
        // The replica may have started only after the service was closed.
        announce.run();
        final ReplicaCommand.Depart depart = new ReplicaCommand.Depart(new CompletableFuture<>());
        final var _ = depart.gone().whenComplete((done, failure) -> replica.soon(Task.LEAVE));
        replica.tell(new OfNode<>(depart));
        return true;
    }

    /**
     * The entries and claims of this node end with its leave, so a caller who has waited for the close must not find
     * them. A lock table stops first, so that its holders hear of the end before others get their locks.
     */
    void leave(final boolean isBeforeStop) {
        if (isBeforeStop) {
            replica.tell(new ReplicaSignal.Leave<>(() -> replica.soon(Task.STOP)));
            replica.later(Task.STOP, LEFT_WITHIN);
        } else {
            onHandedOver();
        }
    }

    void onHandedOver() {
        stage = Stage.HANDED_OVER;
    }

    /** Whether the actor of the service must stop now. */
    public boolean isOver() {
        return stage == Stage.HANDED_OVER;
    }

    /** Asks until all replicas have erased the state, the time is up, or {@code interest} is complete. */
    public void destroy(final Future<?> interest, final Consumer<Answer<Void>> client) {
        destroyers.add(new Destroyer(interest, client));
        if (destroyers.size() == 1) {
            left = timeout;
            asked = refused.get();
            askToDestroy();
        }
        ended.ifPresent(this::onEnded);
    }

    void askToDestroy() {
        if (left.isNegative() || destroyers.stream().allMatch(each -> each.interest.isDone())) {
            answer(refused.get() == asked ? new TryAgain<>(refusal) : new Unknown<>(UNCONFIRMED));
            return;
        }
        left = left.minus(ASKED_AGAIN_AFTER);
        asked++;
        replica.tell(new Destroy<>(reason -> {
            refusal = reason;
            refused.incrementAndGet();
        }));
        replica.later(Task.DESTROY, ASKED_AGAIN_AFTER);
    }

    void onEnded(final ServiceEnd reason) {
        ended = Optional.of(reason);
        if (reason.kind() == ServiceEnd.Kind.DESTROYED) {
            answer(new Done<>(null, Place.NONE));
        } else {
            answer(refused.get() == asked ? new Refused<>(reason.explanation()) : new Unknown<>(reason.explanation()));
        }
    }

    private void answer(final Answer<Void> answer) {
        destroyers.forEach(each -> each.client.accept(answer));
        destroyers.clear();
    }
}
