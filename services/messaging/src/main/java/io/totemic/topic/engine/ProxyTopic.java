/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.engine;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.calls.ServiceEnd;
import io.totemic.log.NodeLoggers;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Subscription;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Message;
import io.totemic.memory.StateLimit;
import io.totemic.messaging.ShownValues;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedType;
import io.totemic.replicated.StateLimits;
import io.totemic.replicated.Usage;
import io.totemic.replicated.engine.Draft;
import io.totemic.replicated.engine.Observation;
import io.totemic.replicated.engine.ReplicatedService;
import io.totemic.spi.GuestCall;
import io.totemic.spi.GuestRequest;
import io.totemic.spi.NodeServices;
import io.totemic.spi.Recipient;
import io.totemic.topic.From;
import io.totemic.topic.TopicEngine;
import io.totemic.topic.TopicStore;
import io.totemic.topic.core.TopicCommand;
import io.totemic.topic.core.TopicResult;
import io.totemic.topic.core.TopicState;
import io.totemic.topic.data.Page;
import io.totemic.topic.data.Retention;
import io.totemic.topic.data.StoredEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.slf4j.Logger;

/** The replica of a topic on this node, as bytes, for its application and for the clients that it acts for. */
public final class ProxyTopic implements TopicStore, Recipient {

    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");

    private final String group;
    private final NodeServices services;
    private final TopicEngine.Choices<?> settings;
    private final ShownValues values = new ShownValues();
    private final StateLimits wanted;
    private final List<Runnable> followers = new CopyOnWriteArrayList<>();
    private final List<Supplier<List<Place>>> subscribers = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> hasServed = new CompletableFuture<>();
    private final AtomicBoolean isWakeDue = new AtomicBoolean();
    private final ReplicatedService<TopicState, TopicCommand, TopicResult> replica;
    private final RetentionChanges retention;

    /** The last state with which the replica has served, or null. Any other may have events that a merge undoes. */
    private volatile TopicState served;

    private boolean wasServing;
    private boolean isConfiguring;
    private boolean hasConfigured;

    ProxyTopic(final TotemicNode node, final String group, final TopicEngine.Choices<?> settings) {
        this.group = group;
        services = NodeServices.of(node);
        this.settings = settings;
        wanted = settings.bounds();
        final var type = new ReplicatedType<>(
                group,
                new TopicMachine(services.budget(), values),
                settings.replication().with(TopicCodecs.COMMANDS, TopicCodecs.STATES),
                Optional.of(TopicCodecs.RESULTS),
                settings.timeout(),
                Usage.CALLS);
        // The actor may report a state before the field is set.
        synchronized (this) {
            replica = new ReplicatedService<>(node, type, this::onObserved);
            retention = new RetentionChanges(replica);
            configure();
        }
        whenStopped().thenRun(this::tellFollowers);
    }

    /** Whether this topic can serve a handle with these settings. */
    boolean fits(final TopicEngine.Choices<?> other) {
        return other.equals(
                new TopicEngine.Choices<>(other.codec(), wanted, settings.timeout(), settings.replication()));
    }

    /** Operators see the events as this codec decodes them. */
    void showWith(final PayloadCodec<?> codec) {
        values.decodeWith(codec);
    }

    private void onObserved() {
        if (takeNews()) {
            if (served != null) {
                hasServed.complete(null);
            }
            tellFollowers();
        }
    }

    private synchronized boolean takeNews() {
        final Observation<TopicState> now = replica.latest().orElseThrow();
        if (!now.view().isServing()) {
            wasServing = false;
            return now.ended().isPresent();
        }
        final TopicState state = now.view().state();
        final boolean isNews = !wasServing
                || !state.log().end().equals(served.log().end())
                || !state.agreedAt().equals(served.agreedAt());
        report(state);
        wasServing = true;
        served = state;
        configureIfDue();
        return isNews;
    }

    private void report(final TopicState state) {
        if (served == null) {
            if (wanted.bytes() > 0 && wanted.bytes() != Retention.DEFAULT.bytes()) {
                services.budget().checkLimit(group, wanted.bytes());
            }
        } else if (!state.retention().equals(served.retention())
                && state.configured().isPresent()
                && hasWantedBounds(served)
                && !hasWantedBounds(state)) {
            REPLICA.warn(
                    "{}: the retention was changed from {} to {}, but the TopicSettings of this node will change it"
                            + " back at its next start. Name the same bounds everywhere",
                    group,
                    served.retention(),
                    state.retention());
        }
    }

    private boolean hasWantedBounds(final TopicState state) {
        return RetentionChanges.applied(wanted, state.retention()).equals(state.retention());
    }

    /** Only once, so that nodes with different settings do not take turns; and again if the state was lost. */
    private void configureIfDue() {
        if (wasServing
                && !isConfiguring
                && (!hasConfigured || served.configured().isEmpty())) {
            configure();
        }
    }

    private void configure() {
        if (!wanted.equals(StateLimits.ALL_KEPT)) {
            submit(new RetentionChanges.Change(wanted));
        }
    }

    private void submit(final RetentionChanges.Change change) {
        isConfiguring = true;
        replica.submit(change.draft(), answer -> onConfigured(change, answer));
    }

    private synchronized void onConfigured(
            final RetentionChanges.Change change, final ReplicatedStateMachine.Answer<TopicResult> answer) {
        isConfiguring = false;
        hasConfigured = answer instanceof ReplicatedStateMachine.Done<TopicResult>;
        if (answer instanceof ReplicatedStateMachine.Done<TopicResult> done && change.needsRepair(done.result())) {
            submit(change);
        } else if (!hasConfigured && !(answer instanceof ReplicatedStateMachine.Refused<TopicResult>)) {
            configureIfDue();
        }
    }

    private void tellFollowers() {
        followers.forEach(Runnable::run);
    }

    @Override
    public boolean hasGuests() {
        return true;
    }

    @Override
    public void host(final GuestRequest request) {
        replica.host(request);
    }

    @Override
    public Optional<String> obstacle() {
        return replica.obstacle();
    }

    @Override
    public CompletionStage<Place> publish(final Bytes key, final Bytes value) {
        return publish(key, value, Optional.empty());
    }

    CompletionStage<Place> publish(final Bytes key, final Bytes value, final Optional<GuestCall> guest) {
        return replica.execute(draftOf(key, value, guest)).thenApply(this::placeOf);
    }

    @Override
    public Place publishAndWait(final Bytes key, final Bytes value) {
        return placeOf(replica.executeAndWait(draftOf(key, value, Optional.empty())));
    }

    @Override
    public CompletableFuture<Optional<String>> receive(final Postmark postmark, final Message message) {
        final var draft = draftOf(StoredEvent.keyOf(message.key()), message.value(), Optional.empty());
        return replica.receive(postmark, draft, result -> switch (result) {
            case TopicResult.Accepted _ -> Optional.empty();
            case TopicResult.Full full -> Optional.of(limit(full.limitBytes()).onFull(full.bytes()));
            default -> Optional.of("the topic was recovered from an older state");
        });
    }

    private Draft<TopicState, TopicCommand> draftOf(
            final Bytes key, final Bytes value, final Optional<GuestCall> guest) {
        final AtomicReference<Place> confirmed = new AtomicReference<>();
        return new Draft<>(
                (long) key.length() + value.length(),
                false,
                (state, spareTicks) -> {
                    confirmed.compareAndSet(null, state.last());
                    final long paddingBytes =
                            services.budget().bytesOf(state.log().padding());
                    final long roomBytes = limit(Retention.BYTES_MAX).forWrite(paddingBytes);
                    return new TopicCommand.Publish(key, value, roomBytes, confirmed.get());
                },
                guest);
    }

    @Override
    public CompletionStage<Place> lastPlace() {
        return replica.inquire(new TopicCommand.FindEnd()).thenApply(this::placeOf);
    }

    private Place placeOf(final TopicResult result) {
        if (result instanceof TopicResult.Full full) {
            throw new NotDoneException(Reason.FULL, limit(full.limitBytes()).onFull(full.bytes()));
        }
        // A repeated command gets the result of its first attempt, and a new life may have moved that place.
        if (result instanceof TopicResult.Accepted accepted
                && accepted.end().life() >= served.last().life()) {
            return accepted.end();
        }
        throw new NotDoneException(Reason.UNKNOWN, "the topic was recovered from an older state during this call");
    }

    private StateLimit limit(final long ownBytes) {
        return new StateLimit(
                services.budget(), group, ownBytes, "topic", "TopicSettings.withMaxBytes, or " + StateLimits.COMMAND);
    }

    @Override
    public CompletionStage<Void> setLimits(final StateLimits limits) {
        return retention.change(limits);
    }

    @Override
    public StateLimits limits() {
        return TopicStore.limitsOf(
                replica.latest().map(now -> now.view().state().retention()).orElse(Retention.DEFAULT));
    }

    @Override
    public CompletionStage<Void> destroy() {
        return replica.destroy();
    }

    CompletionStage<Void> destroy(final Future<?> interest) {
        return replica.destroy(interest);
    }

    @Override
    public CompletableFuture<Page> read(final From from, final Bytes prefix) {
        final TopicState state = served;
        if (state == null) {
            // This runs on the actor, so it only fixes the start. Others may have published since this node joined.
            return hasServed.thenApply(first ->
                    Page.startingAfter(from instanceof From.Now ? served.endAtAgreement() : startOf(from, served)));
        }
        final Place after = startOf(from, state);
        if (!state.isBehind(after)) {
            return CompletableFuture.completedFuture(state.page(after, prefix));
        }
        // Only the latest state tells whether this replica lags, or the place is not of this topic.
        return replica.read()
                .thenApply(latest -> latest.page(after, prefix))
                .whenComplete((page, failure) -> {
                    if (failure != null) {
                        wakeAfterRoundTrip();
                    }
                })
                .toCompletableFuture();
    }

    /** A read also fails while the replica is only busy, and on a quiet topic nothing else would have it repeated. */
    private void wakeAfterRoundTrip() {
        if (obstacle().isEmpty() && !isWakeDue.getAndSet(true)) {
            replica.submit(Draft.of(new TopicCommand.FindEnd()), answer -> {
                isWakeDue.set(false);
                tellFollowers();
            });
        }
    }

    private static Place startOf(final From from, final TopicState state) {
        if (from instanceof From.After after) {
            return after.place();
        }
        return from instanceof From.Now ? state.log().end() : state.log().floor();
    }

    @Override
    public Subscription follow(final Runnable onChanged) {
        followers.add(onChanged);
        return () -> followers.remove(onChanged);
    }

    @Override
    public Subscription showSubscribers(final Supplier<List<Place>> places) {
        subscribers.add(places);
        return () -> subscribers.remove(places);
    }

    /** For each subscriber of the application, the retained events that it has still to pass. */
    IntStream lags() {
        final TopicState state = served;
        return state == null
                ? IntStream.empty()
                : subscribers.stream()
                        .flatMap(places -> places.get().stream())
                        .mapToInt(place ->
                                state.log().events().tailMap(place, false).size());
    }

    @Override
    public void after(final Duration delay, final Runnable task) {
        services.after(delay, task);
    }

    @Override
    public Executor callbacks() {
        return services.callbacks();
    }

    @Override
    public Optional<String> ended() {
        return replica.latest()
                .flatMap(Observation::ended)
                .map(ServiceEnd::explanation)
                .or(() -> isClosed() ? Optional.of("the topic is closed") : Optional.empty());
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
        replica.close();
        tellFollowers();
    }

    @Override
    public CompletionStage<Done> whenStopped() {
        return replica.whenStopped();
    }
}
