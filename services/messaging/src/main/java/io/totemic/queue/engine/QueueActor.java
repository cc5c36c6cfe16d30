/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.TotemicNode;
import io.totemic.calls.NodeUsers;
import io.totemic.calls.WholeSteps;
import io.totemic.protocol.QuorumLease;
import io.totemic.protocol.RingId;
import io.totemic.protocol.VerdictChanged;
import io.totemic.queue.QueueStore;
import io.totemic.queue.core.Phase;
import io.totemic.queue.core.QueueCommand;
import io.totemic.queue.core.QueueResult;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.Suspensions;
import io.totemic.queue.core.Worker;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.engine.Draft;
import io.totemic.replicated.engine.Observation;
import io.totemic.replicated.engine.ReplicatedService;
import io.totemic.spi.GuestCall;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** What a node does for a queue beside replicating it: runs its consumers, keeps its time, and drains it at the end. */
final class QueueActor extends AbstractBehavior<QueueSignal> {

    private static final Duration CUT_OFF_AFTER = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private enum Stage {
        OPEN,
        DRAINING,
        DRAINED
    }

    private final TimerScheduler<QueueSignal> timers;
    private final ReplicatedService<QueueState, QueueCommand, QueueResult> replica;
    private final AtomicBoolean isReviewDue;
    private final ActorRef<QueueSignal> self;
    private final Suspensions suspensions = new Suspensions();
    private final LocalConsumers consumers;
    private final GuestConsumers guests;
    private final Timekeeper timekeeper;
    private final QueueLog log;

    /** Complete by the time that the replica serves. */
    private final CompletableFuture<QuorumLease> lease;

    private final InstantSource clock;
    private final NodeUsers.User user;
    private final Runnable hideTokens;
    private Stage stage = Stage.OPEN;
    private boolean isServing;
    private boolean isCutOff;

    static Behavior<QueueSignal> create(
            final TotemicNode node,
            final String name,
            final ReplicatedService<QueueState, QueueCommand, QueueResult> replica,
            final InstantSource clock,
            final LongRuns longRuns,
            final AtomicBoolean isReviewDue) {
        return WholeSteps.only(Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new QueueActor(context, timers, node, name, replica, clock, longRuns, isReviewDue))));
    }

    private QueueActor(
            final ActorContext<QueueSignal> context,
            final TimerScheduler<QueueSignal> timers,
            final TotemicNode node,
            final String name,
            final ReplicatedService<QueueState, QueueCommand, QueueResult> replica,
            final InstantSource clock,
            final LongRuns longRuns,
            final AtomicBoolean isReviewDue) {
        super(context);
        this.timers = timers;
        this.replica = replica;
        this.isReviewDue = isReviewDue;
        self = context.getSelf();
        consumers = new LocalConsumers(self::tell, replica, suspensions, this::send);
        guests = new GuestConsumers(self, replica, suspensions, this::send);
        timekeeper = new Timekeeper(node, clock, suspensions, this::send);
        this.clock = clock;
        lease = node.quorum().lease().toCompletableFuture();
        log = new QueueLog(name, longRuns);
        user = NodeServices.of(node).users().add(() -> self.tell(new QueueSignal.Leaving()), () -> {});
        hideTokens = NodeServices.of(node).resources().fencingTokens().addQueue(token -> isClaim(replica, token));
        node.quorum()
                .subscribe(context.messageAdapter(
                        VerdictChanged.class, changed -> new QueueSignal.VerdictReceived(changed.status())));
    }

    private void lookLater() {
        if (log.needsLook() && !timers.isTimerActive(new QueueSignal.LookDue())) {
            timers.startSingleTimer(new QueueSignal.LookDue(), QueueLog.PERIOD);
        }
    }

    /** Safe from any thread. */
    private static boolean isClaim(final ReplicatedService<QueueState, ?, ?> replica, final Place token) {
        return replica.latest().stream()
                .flatMap(now -> now.view().state().jobs().in(Phase.CLAIMED).stream())
                .anyMatch(job -> job.holder().token().equals(token));
    }

    @Override
    public Receive<QueueSignal> createReceive() {
        return newReceiveBuilder()
                .onMessage(QueueSignal.Review.class, message -> review())
                .onMessage(QueueSignal.ClockDue.class, message -> reviewSoon())
                .onMessage(QueueSignal.LookDue.class, message -> {
                    log.look(replica.latest()
                            .filter(now -> isServing)
                            .map(now -> new Surveys(now.view().state(), clock.millis())));
                    lookLater();
                    return this;
                })
                .onMessage(QueueSignal.NotConfirmed.class, message -> {
                    getContext().scheduleOnce(PAUSE, self, message.later());
                    return this;
                })
                .onMessage(QueueSignal.Stopped.class, message -> Behaviors.stopped())
                .onAnyMessage(this::onMessage)
                .onSignal(PostStop.class, signal -> {
                    consumers.onStopped();
                    user.close();
                    hideTokens.run();
                    // After a failure of this actor, the replica must not stay with consumers that nobody runs.
                    replica.close();
                    return this;
                })
                .build();
    }

    private Behavior<QueueSignal> onMessage(final QueueSignal message) {
        consumers.on(message);
        if (message instanceof QueueSignal.OfGuest ofGuest) {
            guests.on(ofGuest.visit(), ofGuest.signal());
        } else if (message instanceof QueueSignal.Answered answered) {
            timekeeper.onAnswered(answered.command());
        } else if (message instanceof QueueSignal.VerdictReceived received) {
            timekeeper.onVerdict(received.verdict());
        } else if (message instanceof QueueSignal.CutOff) {
            isCutOff = true;
            consumers.workers().forEach(Worker::onCutOff);
        } else if (message instanceof QueueSignal.Leaving) {
            // If the node gave up waiting instead, others would take its locks for still in use.
            drain(message, NodeUsers.waitedFor(getContext().getSystem()).minusSeconds(1));
        } else if (message instanceof QueueSignal.Close) {
            drain(message, QueueStore.CLOSED_WITHIN);
        } else if (message instanceof QueueSignal.Overdue) {
            consumers.workers().forEach(Worker::onCutOff);
            stage = Stage.DRAINED;
        }
        return reviewSoon();
    }

    private void drain(final QueueSignal cause, final Duration atMost) {
        stage = stage == Stage.OPEN ? Stage.DRAINING : stage;
        timers.startSingleTimer(cause, new QueueSignal.Overdue(), atMost);
    }

    /** One review serves all messages that are in the mailbox now. */
    private Behavior<QueueSignal> reviewSoon() {
        if (!isReviewDue.getAndSet(true)) {
            self.tell(new QueueSignal.Review());
        }
        return this;
    }

    private Behavior<QueueSignal> review() {
        isReviewDue.set(false);
        final Observation<QueueState> now = replica.latest().orElse(null);
        final boolean hasEnded = now != null && now.ended().isPresent();
        onServing(now != null && !hasEnded && now.view().isServing());
        if (stage != Stage.OPEN) {
            consumers.workers().forEach(Worker::close);
        }
        if (hasEnded) {
            consumers.onStopped();
        } else if (isServing && !(stage == Stage.DRAINED && replica.isClosed())) {
            suspensions.onState(now.view().state());
            consumers.onState(now.view().state(), now.view().self());
            log.onState(now.view().state());
            lookLater();
            timekeeper
                    .onState(now.view().state())
                    .ifPresent(delay -> timers.startSingleTimer(new QueueSignal.ClockDue(), delay));
        }
        if (isServing) {
            final RingId ring = now.view().ring();
            consumers.onConfirmed(() -> lease.join().isLatest(ring));
        }
        consumers.forgetClosed();
        guests.review();
        if (stage == Stage.DRAINING && consumers.workers().noneMatch(this::isWorthWaitingFor)) {
            stage = Stage.DRAINED;
        }
        if (stage == Stage.DRAINED) {
            user.letGo();
            if (replica.isClosed()) {
                replica.close();
            }
        }
        return this;
    }

    private void onServing(final boolean isServingNow) {
        if (isServing && !isServingNow) {
            timers.startSingleTimer(new QueueSignal.CutOff(), CUT_OFF_AFTER);
        } else if (!isServing && isServingNow) {
            timers.cancel(new QueueSignal.CutOff());
            isCutOff = false;
        }
        isServing = isServingNow;
    }

    private boolean isWorthWaitingFor(final Worker worker) {
        return isServing || worker.hasHandlers() || (worker.hasClaims() && !isCutOff);
    }

    private void send(final QueueCommand command) {
        send(command, Optional.empty());
    }

    private void send(final QueueCommand command, final Optional<GuestCall> guest) {
        replica.submit(new Draft<>(0, false, (state, spareTicks) -> timekeeper.refreshed(command), guest), answer -> {
            final Optional<QueueResult> result = answer instanceof ReplicatedStateMachine.Done<QueueResult> done
                    ? Optional.of(done.result())
                    : Optional.empty();
            final QueueSignal answered =
                    QueueSignal.of(guest.map(GuestCall::visit), new QueueSignal.Answered(command, result));
            self.tell(result.isPresent() ? answered : new QueueSignal.NotConfirmed(answered));
        });
    }
}
