/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.wire;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.totemic.annotation.InternalApi;
import io.totemic.lock.Candidate;
import io.totemic.lock.ThreadLocks;
import io.totemic.map.EncodedKey;
import io.totemic.map.FunctionLine;
import io.totemic.map.MapStore;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Fence;
import io.totemic.queue.QueueStore;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.Declaration;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobEnd;
import io.totemic.queue.data.NewJob;
import io.totemic.queue.data.RetryPolicy;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateKind;
import io.totemic.replicated.StateLimits;
import io.totemic.topic.From;
import io.totemic.topic.TopicStore;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What a client asks of its node. {@code openapi.json} explains the fields; those that were left out are null. */
@InternalApi
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "call")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Call.OpenSession.class, name = "open-session"),
    @JsonSubTypes.Type(value = Call.CheckStates.class, name = "check-states"),
    @JsonSubTypes.Type(value = Call.CheckName.class, name = "check-name"),
    @JsonSubTypes.Type(value = Call.ResumeSession.class, name = "resume-session"),
    @JsonSubTypes.Type(value = Call.Attach.class, name = "attach"),
    @JsonSubTypes.Type(value = Call.Heartbeat.class, name = "heartbeat"),
    @JsonSubTypes.Type(value = Call.CloseSession.class, name = "close-session"),
    @JsonSubTypes.Type(value = Call.Acquire.class, name = "acquire"),
    @JsonSubTypes.Type(value = Call.Release.class, name = "release"),
    @JsonSubTypes.Type(value = Call.Downgrade.class, name = "downgrade"),
    @JsonSubTypes.Type(value = Call.PublishValue.class, name = "publish-value"),
    @JsonSubTypes.Type(value = Call.GetLeader.class, name = "get-leader"),
    @JsonSubTypes.Type(value = Call.SetLimits.class, name = "set-limits"),
    @JsonSubTypes.Type(value = Call.GetLimits.class, name = "get-limits"),
    @JsonSubTypes.Type(value = Call.Get.class, name = "get"),
    @JsonSubTypes.Type(value = Call.Reserve.class, name = "reserve"),
    @JsonSubTypes.Type(value = Call.Count.class, name = "count"),
    @JsonSubTypes.Type(value = Call.Scan.class, name = "scan"),
    @JsonSubTypes.Type(value = Call.Write.class, name = "write"),
    @JsonSubTypes.Type(value = Call.Destroy.class, name = "destroy"),
    @JsonSubTypes.Type(value = Call.Watch.class, name = "watch"),
    @JsonSubTypes.Type(value = Call.Unwatch.class, name = "unwatch"),
    @JsonSubTypes.Type(value = Call.Publish.class, name = "publish"),
    @JsonSubTypes.Type(value = Call.ReadEvents.class, name = "read-events"),
    @JsonSubTypes.Type(value = Call.LastPlace.class, name = "last-place"),
    @JsonSubTypes.Type(value = Call.WatchTopic.class, name = "watch-topic"),
    @JsonSubTypes.Type(value = Call.DestroyTopic.class, name = "destroy-topic"),
    @JsonSubTypes.Type(value = Call.PutJob.class, name = "put-job"),
    @JsonSubTypes.Type(value = Call.CancelJob.class, name = "cancel-job"),
    @JsonSubTypes.Type(value = Call.RetryJob.class, name = "retry-job"),
    @JsonSubTypes.Type(value = Call.CountJobs.class, name = "count-jobs"),
    @JsonSubTypes.Type(value = Call.DestroyQueue.class, name = "destroy-queue"),
    @JsonSubTypes.Type(value = Call.Consume.class, name = "consume"),
    @JsonSubTypes.Type(value = Call.TakeJobs.class, name = "take-jobs"),
    @JsonSubTypes.Type(value = Call.EndJob.class, name = "end-job"),
    @JsonSubTypes.Type(value = Call.ExtendJob.class, name = "extend-job"),
    @JsonSubTypes.Type(value = Call.StopConsumer.class, name = "stop-consumer")
})
public sealed interface Call {

    /**
     * The version of the protocol that this build speaks. A node refuses fields that it does not know, so a new field
     * needs the version after that of the last release, and must be null unless it is used.
     */
    int VERSION = 9;

    /** The first version with sessions that outlive their node, and with all that belongs to them. */
    int LASTING_VERSION = 4;

    /** The first version with the contexts and declarations of jobs, and with more ways to put and to end them. */
    int JOBS_VERSION = 5;

    /** The first version whose heartbeats tell which consumers have news. */
    int RESTING_VERSION = 7;

    /** The first version that can set and show the limits of a state. */
    int LIMITS_VERSION = 7;

    /** The first version in which a consumer can limit its retries by time. */
    int RETRY_TIME_VERSION = 8;

    /** The first version in which the functions of a client get turns, and share the revisions of a write. */
    int FUNCTIONS_VERSION = 8;

    /** The first version in which a fence can have a bare name. */
    int BARE_FENCES_VERSION = 9;

    /** The first version in which a node tells whether a prefix would hide a state. */
    int BARE_NAMES_VERSION = 9;

    /** The first version that has this call with the fields that it uses. */
    default int sinceVersion() {
        return this instanceof Named named && named.state().name().isEmpty() ? 2 : 1;
    }

    /** What the token must allow; empty if the call concerns only its session, and what that already has. */
    Optional<Access> access();

    /** The state to which a lasting session must be attached for this call; empty if it needs none. */
    default Optional<StateName> attachesTo() {
        return Optional.empty();
    }

    /**
     * Lets a lasting session repeat a write on any node.
     *
     * @param number greater than those of the session's earlier writes to the same state
     * @param underLock whether the write must not be made once a lock of the session may have passed on
     */
    record Once(long number, boolean underLock) {
        public Once {
            Limits.require(number >= 1 && number <= Limits.NUMBER_MAX, "number must be 1.." + Limits.NUMBER_MAX);
        }
    }

    /** A write that can carry a number. */
    sealed interface Numbered extends ToState {

        /** Null if it has no number. */
        Once once();

        Numbered with(Once once);

        @Override
        default Optional<StateName> attachesTo() {
            return Optional.of(state());
        }
    }

    /** Reading or writing the state or the lock of this name. */
    record Access(boolean isWrite, String name) {}

    /** A call that names a replicated state. */
    sealed interface Named extends Call {

        StateName state();
    }
    /** A call that needs a session. */
    sealed interface InSession extends Call {
        String session();
    }

    /** A call that names neither a state nor a lock. */
    sealed interface OfSession extends InSession {
        @Override
        default Optional<Access> access() {
            return Optional.empty();
        }
    }

    /** A call to a replicated state. A type that the Java client does not know has calls of its own. */
    non-sealed interface ToState extends Named {

        /** Whether a keeper creates the state if it does not exist. */
        default boolean create() {
            return false;
        }

        Long timeoutMs();

        /** Whether the outcome is unknown if the state does not answer. */
        boolean mayChange();

        @Override
        default Optional<Access> access() {
            return Optional.of(new Access(mayChange(), state().name()));
        }

        /** The session with which the call ends; null if it has none. */
        default String session() {
            return null;
        }
    }

    sealed interface ToMap extends ToState {
        String map();

        @Override
        default StateName state() {
            return new StateName(MapStore.KIND, map());
        }

        @Override
        default boolean mayChange() {
            return this instanceof Write || this instanceof Destroy;
        }
    }

    /** A call that reads one entry. */
    sealed interface ToKey extends ToMap {
        EncodedKey key();
    }

    sealed interface ToTopic extends ToState {
        String topic();

        @Override
        default StateName state() {
            return new StateName(TopicStore.KIND, topic());
        }

        @Override
        default boolean mayChange() {
            return this instanceof Publish || this instanceof DestroyTopic;
        }
    }

    sealed interface ToQueue extends ToState {
        String queue();

        @Override
        default StateName state() {
            return new StateName(QueueStore.KIND, queue());
        }

        @Override
        default boolean mayChange() {
            return !(this instanceof CountJobs);
        }
    }

    /** A call about something that a type keeps for the session. */
    non-sealed interface ToType extends OfSession {
        StateKind kind();
    }

    /** A call about a consumer that {@link Consume} has added to the session. */
    sealed interface ToConsumer extends ToType {
        long consumer();

        @Override
        default StateKind kind() {
            return QueueStore.KIND;
        }
    }

    /** Asks to be told of changes: of all, unless it has a key. */
    non-sealed interface ToWatch extends InSession, Named {
        long id();

        @Override
        default Optional<Access> access() {
            return Optional.of(new Access(false, state().name()));
        }

        default EncodedKey key() {
            return EncodedKey.exactly(Bytes.of(new byte[0]));
        }

        default boolean prefix() {
            return true;
        }
    }

    /**
     * With a timeout, the client asks for a session that outlives its node.
     *
     * @param version the latest one that the client speaks; null to take that of the node
     */
    record OpenSession(Integer version, String name, Long timeoutMs) implements Call {
        public OpenSession {
            Limits.require(version == null || version >= 1, "version must be 1 or more");
            Limits.require(name == null || timeoutMs != null, "a name needs timeoutMs");
            Optional.ofNullable(name).ifPresent(Limits::checkedName);
            Optional.ofNullable(timeoutMs).map(Duration::ofMillis).ifPresent(Limits::checkedSessionTimeout);
        }

        /** For a session that ends with its node. */
        public OpenSession(final Integer version) {
            this(version, null, null);
        }

        @Override
        public Optional<Access> access() {
            return Optional.empty();
        }
    }

    /** Asks whether the node would take a session, and which of these states it does not serve. Changes nothing. */
    record CheckStates(List<StateName> states) implements Call {

        @Override
        public int sinceVersion() {
            return LASTING_VERSION;
        }

        public CheckStates {
            states = Limits.checkedList(states, "states", Limits.STATES_IN_SESSION_MAX);
        }

        /** The answer says nothing about the states that the token may not read. */
        @Override
        public Optional<Access> access() {
            return Optional.empty();
        }
    }

    /**
     * Asks whether creating this state would hide one that has the name without the client's prefix. Changes nothing.
     */
    record CheckName(StateName state, String bareName) implements Named {
        public CheckName {
            Limits.require(state != null && !state.isTable(), "state must be map/NAME, queue/NAME or topic/NAME");
            Limits.require(
                    bareName != null && state.name().endsWith(bareName),
                    "bareName must be the name of the state without its prefix");
        }

        @Override
        public int sinceVersion() {
            return BARE_NAMES_VERSION;
        }

        @Override
        public Optional<Access> access() {
            return Optional.of(new Access(false, state.name()));
        }
    }

    /** Brings a lasting session to this node, with all that its client still wants. No epoch may be sent twice. */
    record ResumeSession(
            String session,
            long epoch,
            String name,
            List<StateName> states,
            List<KeptLock> locks,
            List<KeptConsumer> consumers)
            implements Call {
        public ResumeSession {
            Limits.require(session != null, "session is missing");
            Limits.require(epoch >= 2, "epoch must be 2 at the first move, and grow with each attempt");
            Optional.ofNullable(name).ifPresent(Limits::checkedName);
            states = Limits.checkedList(states, "states", Limits.STATES_IN_SESSION_MAX);
            locks = Limits.checkedList(locks, "locks", Limits.LOCKS_IN_SESSION_MAX);
            consumers = Limits.checkedList(consumers, "consumers", Limits.CONSUMERS_IN_SESSION_MAX);
            Limits.require(
                    Set.copyOf(states)
                            .containsAll(Stream.concat(
                                            locks.stream().map(lock -> lock.toCall(session)
                                                    .table()),
                                            consumers.stream().map(consumer -> consumer.toCall(session)
                                                    .state()))
                                    .toList()),
                    "states must name the state of each lock and consumer");
        }

        /** The node checks each of the names that the call brings along. */
        @Override
        public Optional<Access> access() {
            return Optional.empty();
        }

        /** What a node before {@link #RETRY_TIME_VERSION} understands. */
        public ResumeSession withoutRetryTimes() {
            return new ResumeSession(
                    session,
                    epoch,
                    name,
                    states,
                    locks,
                    consumers.stream().map(KeptConsumer::withoutRetryTime).toList());
        }
    }

    /** A request that has the fields of its {@link Acquire}. With {@code held}, an earlier node has granted it. */
    record KeptLock(long id, String key, String election, boolean shared, Long timeoutMs, boolean held) {
        public KeptLock {
            Limits.checkId(id, "id");
        }

        public Acquire toCall(final String session) {
            return new Acquire(session, id, key, election, shared, held ? null : timeoutMs, 0L);
        }
    }

    /**
     * A consumer that has the fields of its {@link Consume}, the {@code last} of its news, and the jobs it has not
     * ended.
     */
    record KeptConsumer(
            String queue,
            long consumer,
            Integer slots,
            RetryPolicy redelivery,
            long after,
            List<KeptJob> jobs,
            List<Declaration> repeats) {
        public KeptConsumer {
            Limits.require(queue != null, "queue is missing");
            Limits.checkId(consumer, "consumer");
            Limits.checkId(after, "after");
            jobs = Limits.checkedList(jobs, "jobs", 2 * QueueStore.SLOTS_MAX);
            Limits.require(jobs.stream().allMatch(job -> job.number <= after), "no job can have a number beyond after");
        }

        public Consume toCall(final String session) {
            return new Consume(queue, false, null, session, consumer, slots, redelivery, repeats);
        }

        private KeptConsumer withoutRetryTime() {
            final RetryPolicy untimed = redelivery == null ? null : redelivery.withRetryTime(null);
            return new KeptConsumer(queue, consumer, slots, untimed, after, jobs, repeats);
        }
    }

    record KeptJob(long number, String id, Place token) {
        public KeptJob {
            Limits.require(id != null && token != null, "a job needs its id and its token");
        }
    }

    /** Makes a lasting session known to a state. Repeating it is harmless, and may let the state forget answers. */
    record Attach(String session, StateName state, boolean create, Long timeoutMs, Long answeredBelow)
            implements ToState {
        public Attach {
            Limits.require(session != null && state != null, "name a session and a state");
            Limits.require(
                    answeredBelow == null || (answeredBelow >= 0 && answeredBelow <= Limits.NUMBER_MAX),
                    "answeredBelow is no number of a write");
        }

        @Override
        public boolean mayChange() {
            return false;
        }

        @Override
        public Optional<Access> access() {
            return state.toUse();
        }
    }

    record Heartbeat(String session, long waitMs, List<Long> consumers) implements OfSession {
        public Heartbeat {
            consumers = consumers == null
                    ? null
                    : Limits.checkedList(consumers, "consumers", Limits.CONSUMERS_IN_SESSION_MAX);
        }

        /** Of a client whose consumers each wait for their jobs themselves. */
        public Heartbeat(final String session, final long waitMs) {
            this(session, waitMs, null);
        }

        @Override
        public int sinceVersion() {
            return consumers == null ? 1 : RESTING_VERSION;
        }
    }

    /** A call about the limits that are stored with a map, a queue or a topic. */
    sealed interface ToLimits extends ToState {
        @Override
        default int sinceVersion() {
            return LIMITS_VERSION;
        }

        private static void check(final StateName state) {
            Limits.require(state != null && !state.isTable(), "state must be map/NAME, queue/NAME or topic/NAME");
        }
    }

    /**
     * Changes the limits of a state. One that is 0 has its default, and one that is left out stays.
     *
     * @param lossless whether the call is refused if it would remove events at once
     */
    record SetLimits(
            StateName state,
            boolean create,
            Long timeoutMs,
            Long bytes,
            Integer events,
            Integer ageSeconds,
            Boolean lossless)
            implements ToLimits {
        /** The first version in which a topic keeps the limits that are left out. */
        private static final int KEEPING_VERSION = 9;

        public SetLimits {
            ToLimits.check(state);
            final StateLimits limits = StateLimits.of(bytes, events, ageSeconds, false);
            final var unused = state.kind().equals(TopicStore.KIND)
                    ? TopicStore.retentionOf(limits).bytes()
                    : limits.onlyBytes();
        }

        public SetLimits(final StateName state, final boolean create, final Long timeoutMs, final StateLimits limits) {
            this(
                    state,
                    create,
                    timeoutMs,
                    limits.bytes() == StateLimits.KEPT ? null : limits.bytes(),
                    limits.events() == StateLimits.KEPT ? null : limits.events(),
                    limits.ageSeconds() == StateLimits.KEPT ? null : limits.ageSeconds(),
                    limits.isLossless() ? true : null);
        }

        public StateLimits toLimits() {
            return StateLimits.of(bytes, events, ageSeconds, Boolean.TRUE.equals(lossless));
        }

        @Override
        public int sinceVersion() {
            final boolean keepsSome =
                    state.kind().equals(TopicStore.KIND) && (bytes == null || events == null || ageSeconds == null);
            return keepsSome || lossless != null ? KEEPING_VERSION : LIMITS_VERSION;
        }

        @Override
        public boolean mayChange() {
            return true;
        }
    }

    record GetLimits(StateName state, Long timeoutMs) implements ToLimits {
        public GetLimits {
            ToLimits.check(state);
        }

        @Override
        public boolean mayChange() {
            return false;
        }
    }

    /** Any node closes a lasting session in the states that the call names. */
    record CloseSession(String session, List<StateName> states) implements OfSession {
        public CloseSession {
            states = states == null ? null : Limits.checkedList(states, "states", Limits.STATES_IN_SESSION_MAX);
        }

        public CloseSession(final String session) {
            this(session, null);
        }
    }

    /** Names either the key of a lock or an election. Repeating it with the same id asks what became of it. */
    record Acquire(String session, long id, String key, String election, boolean shared, Long timeoutMs, Long waitMs)
            implements InSession {
        public Acquire {
            Limits.require((key == null) != (election == null), "name either a key or an election");
            if (election == null) {
                ThreadLocks.check(key, null);
            } else {
                Candidate.ELECTIONS.checkedGroupOf(election);
            }
            Limits.require(election == null || !shared, "the lead of an election cannot be shared");
            Limits.require(timeoutMs == null || timeoutMs >= 0, "timeoutMs must not be negative");
        }

        @Override
        public int sinceVersion() {
            return "".equals(election) ? 2 : 1;
        }

        public StateName table() {
            return election == null ? StateName.LOCKS : new StateName(Candidate.ELECTIONS, election);
        }

        @Override
        public Optional<StateName> attachesTo() {
            return Optional.of(table());
        }

        /** A shared lock keeps others waiting too. */
        @Override
        public Optional<Access> access() {
            return Optional.of(new Access(true, election == null ? key : election));
        }
    }

    record Release(String session, long id) implements OfSession {}

    record Downgrade(String session, long id) implements OfSession {}

    /** Shows a value to all who ask for the leader, for as long as the request with this id leads. */
    record PublishValue(String session, long id, String value) implements OfSession {
        public PublishValue {
            Limits.require(value != null, "value is missing");
            Candidate.checked(value);
        }

        @Override
        public int sinceVersion() {
            return LASTING_VERSION;
        }
    }

    record GetLeader(String election) implements Named {
        @Override
        public StateName state() {
            return new StateName(Candidate.ELECTIONS, election);
        }

        @Override
        public Optional<Access> access() {
            return Optional.of(new Access(false, election));
        }

        @Override
        public int sinceVersion() {
            return LASTING_VERSION;
        }
    }

    record Get(String map, boolean create, Long timeoutMs, EncodedKey key) implements ToKey {
        public Get {
            Limits.require(key != null, "key is missing");
        }
    }

    /** Like {@link Get}, but answered when the other writers of the key give way, which they do for {@code turnMs}. */
    record Reserve(String map, boolean create, Long timeoutMs, String session, EncodedKey key, Integer turnMs)
            implements ToKey {
        private static final int TURN_MS = 1_000;

        public Reserve {
            Limits.require(session != null && key != null, "name a session and a key");
            turnMs = Objects.requireNonNullElse(turnMs, TURN_MS);
            Limits.require(
                    turnMs >= 1 && turnMs <= FunctionLine.LONGEST_TURN.toMillis(),
                    "turnMs must be 1.." + FunctionLine.LONGEST_TURN.toMillis());
        }

        @Override
        public Optional<Access> access() {
            return Optional.of(new Access(true, map));
        }

        @Override
        public int sinceVersion() {
            return FUNCTIONS_VERSION;
        }
    }

    record Count(String map, boolean create, Long timeoutMs) implements ToMap {}

    /**
     * A later page needs the cursor of the page before it, and the last key of that page. With {@code since}, only what
     * has changed after that place is read.
     */
    record Scan(
            String map, boolean create, Long timeoutMs, EncodedKey prefix, String cursor, EncodedKey after, Place since)
            implements ToMap {
        /** The first version that has {@code since}. */
        public static final int RESUMING_VERSION = 3;

        public Scan {
            Limits.require(cursor == null || after != null, "a cursor needs the last key as \"after\"");
        }

        @Override
        public int sinceVersion() {
            return since == null ? ToMap.super.sinceVersion() : RESUMING_VERSION;
        }
    }

    record Write(
            String map,
            boolean create,
            Long timeoutMs,
            String session,
            List<Edit> changes,
            boolean returnFormer,
            boolean allSpellings,
            @JsonDeserialize(using = NeverNull.class) FenceField fence,
            Integer spareRevisions,
            Once once)
            implements ToMap, Numbered {
        public Write {
            Limits.require(
                    spareRevisions == null || (spareRevisions >= 0 && spareRevisions < FunctionLine.ROUND_MAX),
                    "spareRevisions must be 0.." + (FunctionLine.ROUND_MAX - 1));
            Limits.require(
                    changes != null && changes.stream().allMatch(Objects::nonNull),
                    "changes must be a list of objects");
            Limits.require(
                    session != null || changes.stream().noneMatch(Edit::ephemeral),
                    "an ephemeral entry needs a session");
        }

        /** Without a number. */
        public Write(
                final String map,
                final boolean create,
                final Long timeoutMs,
                final String session,
                final List<Edit> changes,
                final boolean returnFormer,
                final boolean allSpellings,
                final FenceField fence) {
            this(map, create, timeoutMs, session, changes, returnFormer, allSpellings, fence, null, null);
        }

        @Override
        public Write with(final Once number) {
            return new Write(
                    map,
                    create,
                    timeoutMs,
                    session,
                    changes,
                    returnFormer,
                    allSpellings,
                    fence,
                    spareRevisions,
                    number);
        }

        /** How many revisions before that of the write go to no other. */
        public int spared() {
            return Objects.requireNonNullElse(spareRevisions, 0);
        }

        @Override
        public int sinceVersion() {
            if (fence != null && fence.bareName() != null) {
                return BARE_FENCES_VERSION;
            }
            if (spareRevisions != null) {
                return FUNCTIONS_VERSION;
            }
            return fence == null ? ToMap.super.sinceVersion() : 2;
        }
    }

    /**
     * The fence of a {@link Write}: either the token of the caller, or the wish to forget the fence.
     *
     * @param bareName the name without the prefix of the client, under which release 0.6 may have stored the fence
     */
    record FenceField(String name, Place token, Boolean remove, String bareName) {
        public FenceField {
            Limits.require(name != null, "name is missing");
            Limits.require((token != null) != Boolean.TRUE.equals(remove), "give either a token, or remove");
            final var unused = token == null ? Fence.removalOf(name) : Fence.of(name, token);
        }

        /** The field for a node that speaks this version; null for null. */
        public static FenceField of(final Fence given, final int version) {
            if (given == null) {
                return null;
            }
            final Fence fence = version < BARE_FENCES_VERSION ? given.asOfRelease06() : given;
            final String bareName =
                    fence.former() == null ? null : fence.former().text();
            return fence.isRemoval()
                    ? new FenceField(fence.text(), null, true, bareName)
                    : new FenceField(fence.text(), fence.token(), null, bareName);
        }

        public Fence toFence() {
            final Fence fence = token == null ? Fence.removalOf(name) : Fence.of(name, token);
            return bareName == null ? fence : fence.formerly(bareName, false);
        }
    }

    record Destroy(String map, Long timeoutMs) implements ToMap {}

    record Watch(String session, long id, String map, EncodedKey key, boolean prefix) implements ToWatch {
        public Watch {
            Limits.require(key != null, "key is missing");
        }

        @Override
        public StateName state() {
            return new StateName(MapStore.KIND, map);
        }
    }

    record Unwatch(String session, long id) implements OfSession {}

    record Publish(String topic, boolean create, Long timeoutMs, String session, String key, Bytes value, Once once)
            implements ToTopic, Numbered {
        public Publish {
            key = Limits.checkedEventKey(key);
            Limits.require(value != null, "value is missing");
        }

        /** Without a number. */
        public Publish(
                final String topic,
                final boolean create,
                final Long timeoutMs,
                final String session,
                final String key,
                final Bytes value) {
            this(topic, create, timeoutMs, session, key, value, null);
        }

        @Override
        public Publish with(final Once number) {
            return new Publish(topic, create, timeoutMs, session, key, value, number);
        }
    }

    /** Begins with the oldest event, unless it has {@code after} or {@code fromNow}. */
    record ReadEvents(String topic, boolean create, Long timeoutMs, Place after, boolean fromNow, String prefix)
            implements ToTopic {
        public ReadEvents {
            prefix = Limits.checkedEventKey(prefix);
            Limits.require(after == null || !fromNow, "give either after or fromNow");
        }

        public From start() {
            if (after != null) {
                return From.after(after);
            }
            return fromNow ? From.now() : From.oldest();
        }
    }

    record LastPlace(String topic, boolean create, Long timeoutMs) implements ToTopic {}

    record WatchTopic(String session, long id, String topic) implements ToWatch {
        @Override
        public StateName state() {
            return new StateName(TopicStore.KIND, topic);
        }
    }

    record DestroyTopic(String topic, Long timeoutMs) implements ToTopic {}

    record PutJob(
            String queue,
            boolean create,
            Long timeoutMs,
            String session,
            String id,
            Bytes value,
            int delaySeconds,
            Long atMs,
            String schedule,
            Once once,
            Boolean replace,
            String context)
            implements ToQueue, Numbered {

        public PutJob {
            final var unused = jobOf(id, value, delaySeconds, atMs, schedule, replace, context);
        }

        /** Without a number. */
        public static PutJob of(
                final String queue,
                final boolean create,
                final Long timeoutMs,
                final String session,
                final NewJob job) {
            return new PutJob(
                    queue,
                    create,
                    timeoutMs,
                    session,
                    job.id(),
                    job.value(),
                    job.delayS(),
                    job.atMs(),
                    job.schedule(),
                    null,
                    job.replaces() ? true : null,
                    job.context().isEmpty() ? null : job.context());
        }

        @Override
        public PutJob with(final Once number) {
            return new PutJob(
                    queue,
                    create,
                    timeoutMs,
                    session,
                    id,
                    value,
                    delaySeconds,
                    atMs,
                    schedule,
                    number,
                    replace,
                    context);
        }

        @Override
        public int sinceVersion() {
            return replace == null && context == null ? ToQueue.super.sinceVersion() : JOBS_VERSION;
        }

        public NewJob toJob() {
            return jobOf(id, value, delaySeconds, atMs, schedule, replace, context);
        }

        private static NewJob jobOf(
                final String id,
                final Bytes value,
                final int delayS,
                final Long atMs,
                final String schedule,
                final Boolean replace,
                final String context) {
            return new NewJob(
                    id, value, delayS, atMs, schedule, Boolean.TRUE.equals(replace), Objects.toString(context, ""));
        }
    }

    record CancelJob(String queue, boolean create, Long timeoutMs, String session, String id, Once once)
            implements ToQueue, Numbered {
        public CancelJob {
            Limits.require(id != null, "id is missing");
        }

        /** Without a number. */
        public CancelJob(
                final String queue, final boolean create, final Long timeoutMs, final String session, final String id) {
            this(queue, create, timeoutMs, session, id, null);
        }

        @Override
        public CancelJob with(final Once number) {
            return new CancelJob(queue, create, timeoutMs, session, id, number);
        }
    }

    record RetryJob(String queue, boolean create, Long timeoutMs, String session, String id, Once once)
            implements ToQueue, Numbered {
        public RetryJob {
            Limits.require(id != null, "id is missing");
        }

        /** Without a number. */
        public RetryJob(
                final String queue, final boolean create, final Long timeoutMs, final String session, final String id) {
            this(queue, create, timeoutMs, session, id, null);
        }

        @Override
        public RetryJob with(final Once number) {
            return new RetryJob(queue, create, timeoutMs, session, id, number);
        }
    }

    record CountJobs(String queue, boolean create, Long timeoutMs, String deadAfter, String repeatedAfter)
            implements ToQueue {

        @Override
        public int sinceVersion() {
            return repeatedAfter == null ? ToQueue.super.sinceVersion() : JOBS_VERSION;
        }
    }

    record DestroyQueue(String queue, Long timeoutMs) implements ToQueue {}

    /** Adds a consumer to the session, or changes its slots. */
    record Consume(
            String queue,
            boolean create,
            Long timeoutMs,
            String session,
            long consumer,
            Integer slots,
            RetryPolicy redelivery,
            List<Declaration> repeats)
            implements ToQueue {
        public Consume {
            Limits.require(session != null, "a consumer needs a session");
            Limits.require(
                    slots != null && slots >= 0 && slots <= QueueStore.SLOTS_MAX,
                    "slots must be 0.." + QueueStore.SLOTS_MAX);
            redelivery = Objects.requireNonNullElse(redelivery, RetryPolicy.DEFAULT);
            final var unused = new ConsumerTerms(redelivery, repeats, true);
        }

        public ConsumerTerms toTerms() {
            return new ConsumerTerms(redelivery, repeats, true);
        }

        @Override
        public int sinceVersion() {
            if (redelivery.retryFor() != null) {
                return RETRY_TIME_VERSION;
            }
            return repeats == null && redelivery.equals(redelivery.basic())
                    ? ToQueue.super.sinceVersion()
                    : JOBS_VERSION;
        }

        @Override
        public Optional<StateName> attachesTo() {
            return Optional.of(state());
        }
    }

    /** Waits for the news after the {@code last} of an earlier answer. */
    record TakeJobs(String session, long consumer, long after, Long waitMs) implements ToConsumer {}

    record EndJob(
            String session,
            long consumer,
            long number,
            Ending ending,
            String error,
            Integer retryAfterSeconds,
            Boolean unreadable,
            Boolean whole)
            implements ToConsumer {

        public EndJob {
            Limits.require(ending != null, "ending is missing");
            error = NewJob.shortened(Objects.toString(error, ""));
            final var unused = new JobEnd(
                    ending, error, retryAfterSeconds, Boolean.TRUE.equals(unreadable), Boolean.TRUE.equals(whole));
        }

        public static EndJob of(final String session, final long consumer, final long number, final JobEnd how) {
            return new EndJob(
                    session,
                    consumer,
                    number,
                    how.ending(),
                    how.error(),
                    how.retryAfterS(),
                    how.isUnreadable() ? true : null,
                    how.isWhole() ? true : null);
        }

        public JobEnd toEnd() {
            return new JobEnd(
                    ending, error, retryAfterSeconds, Boolean.TRUE.equals(unreadable), Boolean.TRUE.equals(whole));
        }

        @Override
        public int sinceVersion() {
            return retryAfterSeconds == null && unreadable == null && whole == null ? 1 : JOBS_VERSION;
        }
    }

    record ExtendJob(String session, long consumer, long number, int seconds) implements ToConsumer {
        public ExtendJob {
            Limits.require(seconds >= 0, "seconds must not be negative");
        }
    }

    record StopConsumer(String session, long consumer) implements ToConsumer {}
}
