/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.calls.ReplicaDispatcher;
import io.totemic.clientprotocol.QueueCall;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Subscription;
import io.totemic.map.data.Message;
import io.totemic.memory.StateLimit;
import io.totemic.messaging.ShownValues;
import io.totemic.queue.Delivery;
import io.totemic.queue.QueueEngine;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.QueueStore;
import io.totemic.queue.core.Phase;
import io.totemic.queue.core.QueueCommand;
import io.totemic.queue.core.QueueResult;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.StoredJob;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.NewJob;
import io.totemic.replicated.ReplicatedType;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateLimits;
import io.totemic.replicated.engine.Draft;
import io.totemic.replicated.engine.Observation;
import io.totemic.replicated.engine.ReplicatedService;
import io.totemic.spi.GuestCall;
import io.totemic.spi.GuestRequest;
import io.totemic.spi.NodeServices;
import io.totemic.spi.Recipient;
import io.totemic.spi.Visit;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** A queue on one node, as its application, its clients and operators use it. Safe from any thread. */
public final class ProxyQueue implements QueueStore, Recipient {

    private static final int CONSUMERS_MAX = 1_024;

    /** A consumer on this node. */
    public interface Consumption extends Subscription {
        /** Takes so many jobs at a time from now on, which may be none. */
        void resize(int slots);
    }

    /** The result of {@link #purge}. */
    public record Purged(long removed, long left) {}

    private record GuestConsumer(Visit visit, long number) {}

    private final Set<GuestConsumer> ofGuests = ConcurrentHashMap.newKeySet();
    private final QueueEngine.Choices<?> settings;
    private final StateLimit ownLimit;
    private final QueueMachine machine;
    private final InstantSource clock;
    private final Duration timeout;

    /** By their ids, the repeated jobs that wait for the queue to begin, and that no later call has overruled. */
    private final Map<String, NewJob> declaring = new ConcurrentHashMap<>();

    private final ReplicatedService<QueueState, QueueCommand, QueueResult> replica;
    private final ActorRef<QueueSignal> actor;
    private final Semaphore consumers = new Semaphore(CONSUMERS_MAX);
    private final LastMinute lastMinute = new LastMinute(System::nanoTime);
    private final AtomicLong lastConsumer = new AtomicLong();

    /** Keeps at most one {@code Review} in the mailbox, and none before the actor exists. */
    private final AtomicBoolean isReviewDue = new AtomicBoolean(true);

    ProxyQueue(final TotemicNode node, final String group, final QueueEngine.Choices<?> settings) {
        final NodeServices services = NodeServices.of(node);
        clock = settings.clock().orElseGet(() -> services.resources().wallClock());
        this.settings = settings;
        timeout = settings.timeout();
        ownLimit = new StateLimit(
                services.budget(),
                group,
                settings.limitBytes(),
                "queue",
                "QueueSettings.withLimitBytes, or " + StateLimits.COMMAND);
        machine = new QueueMachine(this::limit, new ShownValues(), new LongRuns(), clock);
        final var codecs = ReplicationSettings.of(QueueCodecs.COMMANDS, new QueueStateCodec());
        replica = new ReplicatedService<>(
                node,
                ReplicatedType.of(group, machine, codecs, QueueCodecs.RESULTS, settings.timeout()),
                this::onObserved);
        actor = services.spawn(
                QueueActor.create(node, KIND.nameOf(group), replica, clock, machine.longRuns(), isReviewDue),
                "totemic-queue",
                ReplicaDispatcher.PROPS);
        actor.tell(new QueueSignal.Review());
        whenStopped().thenRun(() -> actor.tell(new QueueSignal.Stopped()));
        if (settings.limitBytes() != QueueSettings.LIMIT_BYTES) {
            node.quorum().lease().thenRun(() -> services.budget().checkLimit(group, settings.limitBytes()));
        }
    }

    /** Whether this queue can serve a handle with these settings. */
    boolean fits(final QueueEngine.Choices<?> wanted) {
        return wanted.equals(
                new QueueEngine.Choices<>(wanted.codec(), settings.limitBytes(), settings.timeout(), settings.clock()));
    }

    /** Operators see the jobs as this codec decodes them. */
    void showWith(final PayloadCodec<?> codec) {
        machine.values().decodeWith(codec);
    }

    private void onObserved() {
        // The replica may report a state before the field is set.
        Optional.ofNullable(replica)
                .flatMap(ReplicatedService::latest)
                .map(Observation::view)
                .ifPresent(view -> {
                    if (view.isServing()) {
                        lastMinute.onServing(view.state().tally());
                    } else {
                        lastMinute.onPaused();
                    }
                });
        onChange();
    }

    Map<String, Long> countsOfLastMinute() {
        return lastMinute.counts();
    }

    private void onChange() {
        if (!isReviewDue.getAndSet(true)) {
            actor.tell(new QueueSignal.Review());
        }
    }

    @Override
    public boolean hasGuests() {
        return true;
    }

    @Override
    public void host(final GuestRequest request) {
        replica.host(request);
        if (request instanceof Visit visit && visit.ending().isPresent()) {
            onChange();
        }
    }

    @Override
    public Optional<String> obstacle() {
        return replica.obstacle();
    }

    @Override
    public CompletionStage<Placed> put(final NewJob job) {
        if (job.schedule() == null) {
            return put(job, Optional.empty());
        }
        final CompletableFuture<Placed> declared = new CompletableFuture<>();
        declaring.put(job.id(), job);
        declare(job, declared);
        return declared;
    }

    /** In the deploy that adds a queue, the first instance may have to wait for the others for any length of time. */
    private void declare(final NewJob job, final CompletableFuture<Placed> declared) {
        final long sentMs = clock.millis();
        put(job, Optional.empty()).whenComplete((placed, failure) -> {
            final boolean isWorthRepeating = failure != null
                    && failure.getCause() instanceof NotDoneException notDone
                    && notDone.reason() == Reason.NOT_READY
                    && replica.latest().map(Observation::isNew).orElse(true)
                    // With too many calls pending, the refusal comes at once.
                    && clock.millis() - sentMs >= timeout.toMillis() / 2;
            if (isWorthRepeating && !declared.isDone() && declareAgain(job, declared)) {
                return;
            }
            declaring.remove(job.id(), job);
            if (failure == null) {
                declared.complete(placed);
            } else {
                declared.completeExceptionally(failure);
            }
        });
    }

    private boolean declareAgain(final NewJob job, final CompletableFuture<Placed> declared) {
        final boolean isWanted = job.equals(declaring.get(job.id()));
        if (isWanted) {
            declare(job, declared);
        }
        return isWanted;
    }

    CompletionStage<Placed> put(final NewJob job, final Optional<GuestCall> guest) {
        try {
            Optional.ofNullable(job.schedule()).ifPresent(Occurrences::parse);
        } catch (final IllegalArgumentException wrong) {
            return CompletableFuture.failedFuture(
                    new CompletionException(new NotDoneException(Reason.REFUSED, String.valueOf(wrong.getMessage()))));
        }
        return replica.execute(draftOf(job, guest)).thenApply(this::placeOf);
    }

    @Override
    public Placed putAndWait(final NewJob job) {
        return placeOf(replica.executeAndWait(draftOf(job, Optional.empty())));
    }

    @Override
    public CompletableFuture<Optional<String>> receive(final Postmark postmark, final Message message) {
        return replica.receive(
                postmark,
                draftOf(NewJob.of(message), Optional.empty()),
                result -> result instanceof QueueResult.Full full ? Optional.of(whyFull(full)) : Optional.empty());
    }

    private String whyFull(final QueueResult.Full full) {
        final QueueState state = replica.latest().orElseThrow().view().state();
        return limit().onFull(full.bytes() - machine.bytesSetAside(state));
    }

    private Draft<QueueState, QueueCommand> draftOf(final NewJob job, final Optional<GuestCall> guest) {
        final long sentMs = clock.millis();
        return new Draft<>(
                StoredJob.OVERHEAD_BYTES + job.value().length(),
                job.delayS() > 0,
                (state, spareTicks) ->
                        commandOf(new QueueCommand.Put(job, machine.limitForPut(state), spareTicks, sentMs), state),
                guest);
    }

    /** Only a put that meets a dead job needs the command that release 0.6 can neither apply nor replay. */
    private QueueCommand commandOf(final QueueCommand.Put put, final QueueState state) {
        final StoredJob found = put.job().id() == null
                ? null
                : state.jobs().byId().get(put.job().id());
        if (found == null || !found.phase().isDead() || put.job().replaces()) {
            return put;
        }
        final var overDead = new QueueCommand.PutOverDead(put);
        return overDead.isReadableAt(replica.latest().orElseThrow().level()) ? overDead : put;
    }

    private Placed placeOf(final QueueResult result) {
        if (result instanceof QueueResult.Full full) {
            throw new NotDoneException(Reason.FULL, whyFull(full));
        }
        if (result instanceof QueueResult.Added added) {
            return new Placed(added.place(), added.found());
        }
        return new Placed(null, result instanceof QueueResult.Taken taken ? taken.found() : null);
    }

    @Override
    public CompletionStage<Boolean> cancel(final String id) {
        declaring.remove(id);
        return change(id, new QueueCommand.Cancel(id), Optional.empty());
    }

    @Override
    public CompletionStage<Boolean> retry(final String id) {
        return change(id, new QueueCommand.Retry(id), Optional.empty());
    }

    CompletionStage<Boolean> change(final String id, final QueueCommand command, final Optional<GuestCall> guest) {
        return replica.execute(draftOf(id, command, guest)).thenApply(QueueResult::isAccepted);
    }

    @Override
    public boolean cancelAndWait(final String id) {
        declaring.remove(id);
        return replica.executeAndWait(draftOf(id, new QueueCommand.Cancel(id), Optional.empty()))
                .isAccepted();
    }

    @Override
    public boolean retryAndWait(final String id) {
        return replica.executeAndWait(draftOf(id, new QueueCommand.Retry(id), Optional.empty()))
                .isAccepted();
    }

    private static Draft<QueueState, QueueCommand> draftOf(
            final String id, final QueueCommand command, final Optional<GuestCall> guest) {
        return new Draft<>(id.length(), false, (state, spareTicks) -> command, guest);
    }

    /**
     * Cancels up to so many jobs that are neither running nor repeated, for an operator.
     *
     * @return how many it has removed, and how many such jobs it has left
     */
    public CompletionStage<Purged> purge(final int most) {
        return replica.inquire(new QueueCommand.Settle(List.of())).thenCompose(applied -> {
            final List<String> ids = replica.latest().orElseThrow().view().state().jobs().byId().values().stream()
                    .filter(job -> job.phase() != Phase.CLAIMED && job.repetition() == null)
                    .map(StoredJob::id)
                    .toList();
            // A lock that the application loses meanwhile has no bearing on the work of an operator.
            final List<CompletableFuture<QueueResult>> results = ids.stream()
                    .limit(most)
                    .map(id -> replica.inquire(new QueueCommand.Cancel(id)).toCompletableFuture())
                    .toList();
            return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                    .thenApply(all -> new Purged(
                            results.stream()
                                    .filter(each -> each.join().isAccepted())
                                    .count(),
                            ids.size() - results.size()));
        });
    }

    /** Reads after an empty command, which unlike a read is repeated through a change of the ring. */
    @Override
    public CompletionStage<Survey> survey(final String deadAfter, final String repeatedAfter) {
        return replica.inquire(new QueueCommand.Settle(List.of())).thenApply(applied -> {
            final QueueState state = replica.latest().orElseThrow().view().state();
            return new Surveys(state, clock.millis()).survey(deadAfter, repeatedAfter);
        });
    }

    @Override
    public Consumption consume(final int slots, final ConsumerTerms terms, final Consumer<Delivery> receiver) {
        takeRoom();
        return add(
                Optional.empty(),
                new QueueSignal.Consume(
                        lastConsumer.incrementAndGet(), slots, terms, false, receiver::accept, consumers::release));
    }

    /** Adds the consumer of a guest, which has the same number on every node. That number must be free. */
    Consumption consume(
            final Visit visit,
            final QueueCall.Consume call,
            final boolean isAdopted,
            final QueueSignal.Receiver receiver) {
        takeRoom();
        final Runnable endUse = visit.use();
        final GuestConsumer added = new GuestConsumer(visit, call.consumer());
        ofGuests.add(added);
        return add(
                Optional.of(visit),
                new QueueSignal.Consume(call.consumer(), call.slots(), call.toTerms(), isAdopted, receiver, () -> {
                    consumers.release();
                    ofGuests.remove(added);
                    endUse.run();
                }));
    }

    /** Whether a consumer of the guest still has this number. */
    boolean hasConsumer(final Visit visit, final long number) {
        return ofGuests.contains(new GuestConsumer(visit, number));
    }

    /** The guest has no other consumers than those that were added. */
    @Override
    public void onListed(final Visit visit) {
        actor.tell(new QueueSignal.OfGuest(visit, new QueueSignal.Listed()));
    }

    private void takeRoom() {
        if (!consumers.tryAcquire()) {
            throw new IllegalStateException(
                    "a queue can have at most " + CONSUMERS_MAX + " consumers on one node: use fewer, with more slots");
        }
    }

    private Consumption add(final Optional<Visit> guest, final QueueSignal.Consume wish) {
        actor.tell(QueueSignal.of(guest, wish));
        return new Consumption() {
            @Override
            public void resize(final int newSlots) {
                actor.tell(QueueSignal.of(guest, new QueueSignal.Resize(wish.consumer(), newSlots)));
            }

            @Override
            public void close() {
                actor.tell(QueueSignal.of(guest, new QueueSignal.Unsubscribe(wish.consumer())));
            }
        };
    }

    @Override
    public CompletionStage<Void> setLimits(final StateLimits limits) {
        return replica.storeLimit(limits.onlyBytes());
    }

    @Override
    public StateLimits limits() {
        return StateLimits.ofBytes(replica.latest().map(Observation::limitBytes).orElse(0L));
    }

    /** The replica may ask before the constructor has returned. */
    private StateLimit limit() {
        return replica == null ? ownLimit : ownLimit.unlessStored(limits().bytes());
    }

    @Override
    public CompletionStage<Void> destroy() {
        return replica.destroy();
    }

    CompletionStage<Void> destroy(final Future<?> interest) {
        return replica.destroy(interest);
    }

    @Override
    public boolean isClosed() {
        return replica.isClosed();
    }

    @Override
    public boolean hasEnded() {
        return replica.hasEnded();
    }

    @Override
    public void close() {
        if (replica.refuseCalls()) {
            actor.tell(new QueueSignal.Close());
        }
    }

    @Override
    public CompletionStage<?> whenStopped() {
        return replica.whenStopped();
    }
}
