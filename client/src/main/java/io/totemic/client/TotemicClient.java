/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.NamePrefix;
import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Activities;
import io.totemic.async.Deadline;
import io.totemic.async.Onlooker;
import io.totemic.async.Stall;
import io.totemic.client.transport.Transport;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.LimitCall;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.LockCall;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.lock.Candidate;
import io.totemic.lock.Election;
import io.totemic.lock.FencedLock;
import io.totemic.lock.FencedReadWriteLock;
import io.totemic.lock.FencedSemaphore;
import io.totemic.lock.Leader;
import io.totemic.lock.LeaderElection;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.lock.Semaphores;
import io.totemic.lock.ThreadLocks;
import io.totemic.map.BlockingCall;
import io.totemic.map.MapStore;
import io.totemic.map.NotDoneException;
import io.totemic.map.Refusals;
import io.totemic.map.SharedMap;
import io.totemic.map.SharedStore;
import io.totemic.map.TypedMap;
import io.totemic.map.TypedStore;
import io.totemic.payload.PlainPayloads;
import io.totemic.queue.QueueStore;
import io.totemic.queue.TypedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.StateKind;
import io.totemic.replicated.StateLimits;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicStore;
import io.totemic.topic.TypedTopic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The locks, elections, maps, queues and topics of a cluster, for a program that is not one of its nodes.
 *
 * <pre>
 * try (TotemicClient client = TotemicClient.builder("https://a:7627", "https://b:7627").tokenFile(file).connect()) {
 *     client.map("visits", String.class, Long.class).asMap().merge("home", 1L, Long::sum);
 * }
 * </pre>
 *
 * <p>A client has a session, which belongs to the cluster. If its node fails, the client moves to another one by
 * itself, and keeps its locks, offices, ephemeral entries and jobs. It loses them only if it reaches no node within its
 * {@linkplain ClientBuilder#sessionTimeout timeout}. Safe from any thread; a process needs only one.
 */
public final class TotemicClient implements Coordinator {
    static final String CLOSED = "the client is closed";

    static final Duration CLOSED_WITHIN = Duration.ofSeconds(5);

    /** Long enough to give up stuck writes, and then to end the session. */
    private static final Duration STALLED_AFTER = Duration.ofSeconds(10);

    /** Passes on what happens to the session. */
    private final class Parts implements Attachment.Listener {
        @Override
        public void onOpened() {
            locks.onOpened();
            watches.onOpened();
            resumeCalls();
        }

        @Override
        public void onStatus(final Answer.Status status, final long sentNs, final boolean isAfterGap) {
            locks.onStatus(status, sentNs);
            watches.onStatus(status, isAfterGap);
            resumeCalls();
        }

        @Override
        public void onQuiet(final List<Answer.Quiet> times) {
            watches.onQuiet(times);
        }

        @Override
        public SessionCall.ResumeSession onMoving(final long epoch) {
            final Session session = attachment.session();
            return new SessionCall.ResumeSession(
                    session.id,
                    epoch,
                    name,
                    session.states(),
                    locks.onMoving(),
                    undrained.stream().flatMap(StateCalls::onMoving).toList());
        }

        @Override
        public void onResumed() {
            locks.onResumed();
            watches.onOpened();
            resumeCalls();
        }

        @Override
        public void onClusterFault() {
            locks.onClusterFault();
        }

        @Override
        public void onLost(final StateName state, final String why) {
            locks.onLost(state, why);
        }

        private void resumeCalls() {
            undrained.forEach(StateCalls::resume);
            questions.send();
        }

        @Override
        public void onLeft(final String why) {
            locks.onLeft(why);
            undrained.forEach(StateCalls::resume);
        }
    }

    final ExitHook exitHook;

    private final Loop loop;
    private final Attachment attachment;
    private final ClientLocks locks;
    private final Semaphores semaphores;
    private final ClientWatches watches;
    private final Lane questions;
    private final String name;
    private final Duration timeout;
    private final boolean createsStates;
    private final NamePrefix prefix;
    private final Activities activities;
    private final Handles handles = new Handles();

    /** The open states, and the closed ones that still have calls or handlers. */
    private final List<StateCalls> undrained = new CopyOnWriteArrayList<>();

    private final ClientQueue.Shared consumers = new ClientQueue.Shared();
    private final Map<String, Election> elections = new TreeMap<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile boolean isClosed;

    TotemicClient(
            final Transport transport,
            final SessionWish wish,
            final Duration timeout,
            final boolean createsStates,
            final NamePrefix prefix) {
        this.prefix = prefix;
        name = wish.name();
        this.timeout = timeout;
        this.createsStates = createsStates;
        loop = new Loop(transport);
        activities = loop.activities;
        attachment = new Attachment(loop, wish, new Parts());
        questions = new Lane(loop, attachment);
        locks = new ClientLocks(loop, attachment, prefix);
        semaphores = new Semaphores(new Semaphores.Host(
                (key, patience) -> acquire(key, Mode.EXCLUSIVE, patience), transport.callbacks(), loop::after));
        watches = new ClientWatches(loop, attachment);
        exitHook = new ExitHook(
                loop, attachment, activities, () -> undrained.stream().anyMatch(StateCalls::hasPendingWrites));
        loop.run(attachment::open);
    }

    /**
     * Begins the settings of a client.
     *
     * @param servers nodes of one cluster, such as {@code https://a:7627}; {@code http} is for the loopback address
     * only
     * @throws IllegalArgumentException if there is none, or one is no such URL
     */
    public static ClientBuilder builder(final String... servers) {
        return new ClientBuilder(List.of(servers));
    }

    /** A client on another network, such as that of the simulator. */
    @InternalApi
    public static TotemicClient over(final Transport transport) {
        return over(transport, "client", Limits.SESSION_TIMEOUT);
    }

    /** The same with a name and a timeout for its session. */
    @InternalApi
    public static TotemicClient over(final Transport transport, final String name, final Duration sessionTimeout) {
        return over(transport, name, sessionTimeout, NamePrefix.NONE);
    }

    /** The same with a prefix. */
    @InternalApi
    public static TotemicClient over(
            final Transport transport, final String name, final Duration sessionTimeout, final NamePrefix prefix) {
        final var wish = new SessionWish(Limits.checkedName(name), Limits.checkedSessionTimeout(sessionTimeout));
        return new TotemicClient(transport, wish, ClientBuilder.TIMEOUT, true, prefix);
    }

    /** Only for a client in real time. */
    TotemicClient withExitHook() {
        exitHook.register(closed);
        return this;
    }

    /** Waits for the first session, or closes the client and throws. */
    void awaitSession() {
        try {
            if (Deadline.after(timeout).await(attachment.firstSession())
                    && !attachment.firstSession().isCompletedExceptionally()) {
                return;
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        final String why = attachment.obstacles();
        close();
        throw new IllegalStateException(why);
    }

    @Override
    public FencedLock lock(final String key) {
        return readWriteLock(key).writeLock();
    }

    @Override
    public FencedReadWriteLock readWriteLock(final String key) {
        return locks.readWriteLock(key);
    }

    @Override
    public FencedSemaphore semaphore(final String name, final int permits) {
        return semaphores.open(name, permits);
    }

    @Override
    public CompletionStage<Locks.Attempt> acquire(final String key, final Mode mode, final Duration timeout) {
        final LeasedLock.Wish wish =
                new LeasedLock.Wish(prefix.resolve(key), null, Objects.requireNonNull(mode, "mode"), timeout);
        ThreadLocks.check(wish.key(), timeout);
        return LockAttempt.make(loop, locks, wish, prefix.fullNameOf(wish.key()));
    }

    @Override
    public <K, V> SharedMap<K, V> map(final String name, final Class<K> keys, final Class<V> values) {
        return map(name, PayloadType.of(keys), PayloadType.of(values));
    }

    /** A map with generic types, such as {@code new PayloadType<List<Order>>() {}}. */
    public <K, V> SharedMap<K, V> map(final String name, final PayloadType<K> keys, final PayloadType<V> values) {
        return map(
                name,
                List.of(keys.type(), values.type()),
                calls -> new ClientMap<>(calls, PlainPayloads.codecOf(keys), PlainPayloads.codecOf(values)));
    }

    /** A map with codecs of your own, which all its users must share. */
    public <K, V> SharedMap<K, V> map(final String name, final PayloadCodec<K> keys, final PayloadCodec<V> values) {
        return map(name, List.of(keys, values), calls -> new ClientMap<>(calls, keys, values));
    }

    private <K, V> SharedMap<K, V> map(
            final String name, final List<?> types, final Function<StateCalls, MapStore<K, V>> store) {
        return open(
                MapStore.KIND,
                name,
                types,
                SharedMap::isClosed,
                calls -> new TypedMap<>(calls.state.name(), store.apply(calls), activities, prefix));
    }

    @Override
    public SharedStore store(final String name) {
        return open(MapStore.KIND, name, List.of(SharedStore.class), SharedStore::isClosed, calls -> {
            final var whole =
                    new ClientMap<>(calls, PlainPayloads.codecOf(PayloadType.of(String.class)), PayloadCodec.BYTES);
            return new TypedStore(
                    new TypedMap<>(calls.state.name(), whole, activities, prefix), PlainPayloads::codecOf);
        });
    }

    @Override
    public <T> Topic<T> topic(final String name, final Class<T> values) {
        return topic(name, PayloadType.of(values));
    }

    /** A topic with a generic type. */
    public <T> Topic<T> topic(final String name, final PayloadType<T> values) {
        return topic(name, values.type(), () -> PlainPayloads.codecOf(values));
    }

    /** A topic with a codec of your own, which all its users must share. */
    public <T> Topic<T> topic(final String name, final PayloadCodec<T> values) {
        return topic(name, values, () -> values);
    }

    private <T> Topic<T> topic(final String name, final Object type, final Supplier<PayloadCodec<T>> codec) {
        return open(TopicStore.KIND, name, List.of(type), Topic::isClosed, calls -> topicOn(calls, codec.get()));
    }

    private <T> TypedTopic<T> topicOn(final StateCalls calls, final PayloadCodec<T> codec) {
        return new TypedTopic<>(calls.state.name(), new ClientTopic(calls), codec, activities);
    }

    /** A handle that no other call returns, so that only its holder ends its subscribers. */
    @InternalApi
    public <T> TypedTopic<T> ownTopic(final String name, final PayloadCodec<T> codec) {
        return openOwn(stateOf(TopicStore.KIND, name), calls -> topicOn(calls, codec));
    }

    @Override
    public <T> WorkQueue<T> queue(final String name, final Class<T> type) {
        return queue(name, PayloadType.of(type));
    }

    /** A queue with a generic type. */
    public <T> WorkQueue<T> queue(final String name, final PayloadType<T> type) {
        return queue(name, type.type(), () -> PlainPayloads.codecOf(type));
    }

    /** A queue with a codec of your own, which all its users must share. */
    public <T> WorkQueue<T> queue(final String name, final PayloadCodec<T> codec) {
        return queue(name, codec, () -> codec);
    }

    private <T> WorkQueue<T> queue(final String name, final Object type, final Supplier<PayloadCodec<T>> codec) {
        return open(QueueStore.KIND, name, List.of(type), WorkQueue::isClosed, calls -> queueOn(calls, codec.get()));
    }

    private <T> TypedQueue<T> queueOn(final StateCalls calls, final PayloadCodec<T> codec) {
        final Transport threads = loop.transport;
        return new TypedQueue<>(
                calls.state.name(),
                new ClientQueue(calls, consumers),
                codec,
                threads.callbacks(),
                threads.handlers(),
                activities);
    }

    /** A handle that no other call returns, so that only its holder ends its consumers. */
    @InternalApi
    public <T> TypedQueue<T> ownQueue(final String name, final PayloadCodec<T> codec) {
        return openOwn(stateOf(QueueStore.KIND, name), calls -> queueOn(calls, codec));
    }

    private synchronized <S> S open(
            final StateKind kind,
            final String given,
            final List<?> types,
            final Predicate<S> isOver,
            final Function<StateCalls, S> typed) {
        checkOpen();
        final StateName state = stateOf(kind, given);
        return handles.open(kind, state.name(), types, isOver, () -> openOwn(state, typed));
    }

    private StateName stateOf(final StateKind kind, final String given) {
        final StateName state = new StateName(kind, prefix.resolve(given));
        kind.checkedGroupOf(state.name());
        attachment.known.onNamed(state, given);
        return state;
    }

    private synchronized <S> S openOwn(final StateName state, final Function<StateCalls, S> typed) {
        checkOpen();
        final CompletableFuture<?> earlier = CompletableFuture.allOf(undrained.stream()
                .filter(other -> other.state.equals(state) && other.isClosed())
                .map(StateCalls::whenDrained)
                .toArray(CompletableFuture<?>[]::new));
        final var calls = new StateCalls(loop, attachment, watches, state, timeout, createsStates, earlier);
        final S opened = typed.apply(calls);
        Handles.sharingOf(opened).closeAtOnceIf(calls::isGone);
        undrained.add(calls);
        final var _ = calls.whenDrained().thenRun(() -> undrained.remove(calls));
        return opened;
    }

    /** The name or key in the cluster that this one stands for; see {@link ClientBuilder#prefix}. */
    @InternalApi
    public String resolve(final String name) {
        return prefix.resolve(name);
    }

    @Override
    public synchronized Election election(final String name) {
        elections.values().removeIf(Election::isClosed);
        final Election known = elections.get(prefix.resolve(name));
        return known != null ? known : election(name, Candidate.UNHEARD);
    }

    @Override
    public synchronized Election election(final String given, final LeaderElection.Listener listener) {
        final String name = prefix.resolve(given);
        Candidate.ELECTIONS.checkedGroupOf(name);
        checkOpen();
        elections.values().removeIf(Election::isClosed);
        if (elections.containsKey(name)) {
            throw new IllegalStateException(
                    "this client stands in the election " + name + " already: close that first");
        }
        final var election = new ClientElection(loop, locks, name, Objects.requireNonNull(listener, "listener"));
        elections.put(name, election);
        activities.add(Activities.Kind.OFFICE, election::isOver, election::closeAsync);
        return election;
    }

    /**
     * Who leads this election; empty if nobody does. This client need not be a candidate.
     *
     * @throws NotDoneException if no node can tell within the client's timeout
     */
    public Optional<Leader> leaderOf(final String election) {
        return BlockingCall.await(askForLeader(election, true));
    }

    /** Like {@link #leaderOf}, but does not block. */
    public CompletionStage<Optional<Leader>> leaderOfAsync(final String election) {
        return askForLeader(election, false).whenCompleteAsync((leader, failure) -> {}, loop.transport.callbacks());
    }

    private CompletableFuture<Optional<Leader>> askForLeader(final String given, final boolean isBlocking) {
        final String election = prefix.resolve(given);
        Candidate.ELECTIONS.checkedGroupOf(election);
        checkOpen();
        final Terms terms = new Terms(loop.nowNs() + timeout.toNanos(), isBlocking);
        return questions
                .add(Lane.Kind.REPEATABLE, 0, terms, (session, ms) -> new LockCall.GetLeader(election))
                .thenApply(result -> {
                    if (result.answer() instanceof Answer.NotDone notDone) {
                        throw new NotDoneException(notDone.reason(), notDone.explanation());
                    }
                    return ((Answer.Leading) result.answer()).toLeader();
                });
    }

    /** The consumers, listeners and elections of this client. */
    @InternalApi
    public Activities activities() {
        return activities;
    }

    /** Whether the node of this client has that state open. Unlike a call to the state, this never creates it. */
    @InternalApi
    public CompletionStage<Boolean> exists(final StateName state) {
        final Terms terms = new Terms(loop.nowNs() + timeout.toNanos(), false);
        return questions
                .add(Lane.Kind.REPEATABLE, 0, terms, (session, ms) -> new SessionCall.CheckStates(List.of(state)))
                .thenApplyAsync(
                        result -> result.answer() instanceof Answer.Checked checked
                                && checked.absent().isEmpty(),
                        loop.transport.callbacks());
    }

    /** The limits that are stored with a map, a queue or a topic. This never creates it. */
    @InternalApi
    public CompletionStage<StateLimits> limitsOf(final StateName state) {
        return ask(Lane.Kind.REPEATABLE, (session, ms) -> new LimitCall.GetLimits(state, ms))
                .thenApply(Answer.StoredLimits.class::cast)
                .thenApply(stored -> new StateLimits(stored.bytes(), stored.events(), stored.ageSeconds()));
    }

    /** Changes them. This never creates the state either. */
    @InternalApi
    public CompletionStage<?> setLimits(final StateName state, final StateLimits limits) {
        return OlderLimits.set(this::ask, state, () -> false, limits);
    }

    private CompletionStage<Answer> ask(final Lane.Kind kind, final Lane.Draft draft) {
        return questions
                .add(kind, 0, new Terms(loop.nowNs() + timeout.toNanos(), false), draft)
                .thenApplyAsync(
                        result -> {
                            if (result.answer() instanceof Answer.NotDone notDone) {
                                throw new NotDoneException(notDone.reason(), notDone.explanation());
                            }
                            return result.answer();
                        },
                        loop.transport.callbacks());
    }

    /** The name under which operators and other clients see this one. */
    public String name() {
        return name;
    }

    private void checkOpen() {
        if (isClosed) {
            throw new IllegalStateException(CLOSED);
        }
    }

    /** Whether the client is attached to a node that has quorum, as of the last heartbeat. */
    @Override
    public boolean isReady() {
        return !isClosed && attachment.isServing();
    }

    /** The server to which the client is attached. */
    public Optional<String> server() {
        return Optional.ofNullable(attachment.session())
                .map(session -> loop.transport.servers().get(session.server));
    }

    /**
     * Closes the client. Pending writes go on while they make progress. Holders lose their locks at once, and have 5 s
     * to unlock them; other locks pass on when the session has run out. Fails with {@link NotDoneException} if any
     * write was not confirmed, and nobody has read its future.
     */
    public CompletionStage<Void> closeAsync() {
        beginToClose();
        return closed.thenRunAsync(() -> Refusals.throwIfDropped(activities.writes()), loop.transport.callbacks());
    }

    private synchronized void beginToClose() {
        if (!isClosed) {
            isClosed = true;
            Onlooker.current().onClosing();
            elections.values().forEach(Election::close);
            undrained.forEach(StateCalls::close);
            final CompletionStage<Void> written = activities.writes().end();
            loop.run(() -> {
                locks.close();
                questions.abort(CLOSED);
                written.thenRunAsync(() -> loop.after(CLOSED_WITHIN, this::onClosed), loop::run);
                Stall.watch(STALLED_AFTER, activities.writes()::progress, loop::after, this::onClosed);
                final var _ = CompletableFuture.allOf(
                                undrained.stream().map(StateCalls::whenDrained).toArray(CompletableFuture<?>[]::new))
                        .thenComposeAsync(drained -> attachment.close(), loop::run)
                        .runAfterBothAsync(written, this::onClosed, loop::run);
            });
        }
    }

    private void onClosed() {
        if (closed.complete(null)) {
            loop.transport.close();
        }
    }

    /** Like {@link #closeAsync}, but waits, and throws. It gives up after 10 s in which no write was confirmed. */
    @Override
    public void close() {
        beginToClose();
        long before;
        do {
            before = activities.writes().progress();
            Deadline.after(STALLED_AFTER).awaitUninterruptibly(closed);
        } while (!closed.isDone() && activities.writes().progress() != before);
        Refusals.throwIfDropped(activities.writes());
    }
}
