/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.totemic.annotation.InternalApi;
import io.totemic.map.EncodedKey;
import io.totemic.map.FunctionLine;
import io.totemic.map.MapStore;
import io.totemic.map.Wanted;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Extras;
import io.totemic.map.data.Fence;
import io.totemic.map.data.Message;
import io.totemic.map.data.RangeCondition;
import io.totemic.map.data.Reach;
import io.totemic.map.data.Span;
import io.totemic.queue.QueueStore;
import io.totemic.queue.data.NewJob;
import io.totemic.replicated.Place;
import io.totemic.topic.TopicStore;
import io.totemic.topic.data.StoredEvent;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A call to a map. */
@InternalApi
public sealed interface MapCall extends Call.ToState {
    String map();

    @Override
    default StateName state() {
        return new StateName(MapStore.KIND, map());
    }

    @Override
    default boolean mayChange() {
        return this instanceof Write || this instanceof Destroy;
    }

    /** A call that reads one entry. */
    sealed interface ToKey extends MapCall {
        EncodedKey key();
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
            checkTurn(turnMs);
        }

        @Override
        public Optional<Call.Access> access() {
            return Optional.of(new Call.Access(true, map));
        }
    }

    /**
     * Reads keys and ranges at one moment. With {@code turnMs}, it first waits for a turn at them, as {@link Reserve}
     * does.
     *
     * @param local whether the node's own copy will do, which may lack the latest writes
     */
    record Read(
            String map,
            boolean create,
            Long timeoutMs,
            List<EncodedKey> keys,
            List<PageField> ranges,
            boolean local,
            String session,
            Integer turnMs)
            implements MapCall {
        public Read {
            keys = Objects.requireNonNullElse(listOf(keys, "keys"), List.of());
            ranges = Objects.requireNonNullElse(listOf(ranges, "ranges"), List.of());
            Limits.require(turnMs == null || session != null, "turnMs needs a session");
            checkTurn(Objects.requireNonNullElse(turnMs, 1));
        }

        @Override
        public Optional<Call.Access> access() {
            return Optional.of(new Call.Access(turnMs != null, map));
        }

        public Reach reach() {
            return new Reach(
                    keys.stream().map(EncodedKey::bytes).collect(Collectors.toCollection(LinkedHashSet::new)),
                    ranges.stream().map(PageField::toSpan).toList());
        }
    }

    /** A range of a {@link Read}. Without a limit, all its entries are read. */
    record PageField(EncodedKey prefix, EncodedKey after, Integer limit) {
        public PageField {
            Limits.require(limit == null || limit >= 0, "limit must be at least 0");
        }

        public static PageField of(final Wanted.Page page) {
            return new PageField(keyOf(page.span().prefix()), keyOf(page.span().after()), page.limit());
        }

        public Span toSpan() {
            return spanOf(prefix, after, null);
        }
    }

    private static void checkTurn(final int turnMs) {
        Limits.require(
                turnMs >= 1 && turnMs <= FunctionLine.LONGEST_TURN.toMillis(),
                "turnMs must be 1.." + FunctionLine.LONGEST_TURN.toMillis());
    }

    /** Null if the list is absent or empty, because release 0.6 refuses even an empty one. */
    private static <T> List<T> listOf(final List<T> given, final String field) {
        Limits.require(given == null || given.stream().allMatch(Objects::nonNull), field + " must not contain null");
        return given == null || given.isEmpty() ? null : given;
    }

    private static <T> Stream<T> streamOf(final List<T> given) {
        return given == null ? Stream.empty() : given.stream();
    }

    private static EncodedKey keyOf(final Bytes bytes) {
        return bytes == null ? null : EncodedKey.exactly(bytes);
    }

    private static Span spanOf(final EncodedKey prefix, final EncodedKey after, final EncodedKey through) {
        return new Span(
                prefix == null ? Span.ALL.prefix() : prefix.bytes(),
                after == null ? null : after.bytes(),
                through == null ? null : through.bytes());
    }

    /** Counts the keys with the prefix, or all if there is none. */
    record Count(String map, boolean create, Long timeoutMs, EncodedKey prefix) implements MapCall {}

    /**
     * A later page needs the cursor of the page before it, and the last key of that page. With {@code since}, only what
     * has changed after that place is read. A page that has reached its {@code limit} of keys is the last one.
     */
    record Scan(
            String map,
            boolean create,
            Long timeoutMs,
            EncodedKey prefix,
            String cursor,
            EncodedKey after,
            Place since,
            Integer limit)
            implements MapCall {
        public Scan {
            Limits.require(cursor == null || after != null, "a cursor needs the last key as \"after\"");
            Limits.require(limit == null || limit >= 1, "limit must be at least 1");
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
            Call.Once once,
            List<RangeField> ranges,
            List<JobField> jobs,
            List<EventField> events)
            implements MapCall, Call.Numbered {
        public Write {
            ranges = listOf(ranges, "ranges");
            jobs = listOf(jobs, "jobs");
            events = listOf(events, "events");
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

        @Override
        public Write with(final Call.Once number) {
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
                    number,
                    ranges,
                    jobs,
                    events);
        }

        @Override
        public List<Call.Recipient> recipients() {
            return jobs == null && events == null
                    ? List.of()
                    : Stream.concat(
                                    streamOf(jobs)
                                            .map(job -> new Call.Recipient(
                                                    new StateName(QueueStore.KIND, job.queue()), job.create())),
                                    streamOf(events)
                                            .map(event -> new Call.Recipient(
                                                    new StateName(TopicStore.KIND, event.topic()), event.create())))
                            .distinct()
                            .toList();
        }

        public Extras toExtras() {
            return new Extras(
                    streamOf(ranges).map(RangeField::toCondition).toList(),
                    Stream.concat(
                                    streamOf(jobs).map(JobField::toMessage),
                                    streamOf(events).map(EventField::toMessage))
                            .toList());
        }

        /** How many revisions before that of the write go to no other. */
        public int spared() {
            return Objects.requireNonNullElse(spareRevisions, 0);
        }
    }

    /** A {@link RangeCondition} of a {@link Write}. */
    record RangeField(EncodedKey prefix, EncodedKey after, EncodedKey through, Integer count, Place newest) {
        public RangeField {
            Limits.require(count != null && count >= 0, "a range needs a count of at least 0");
        }

        public static RangeField of(final RangeCondition range) {
            final Span span = range.span();
            return new RangeField(
                    keyOf(span.prefix()), keyOf(span.after()), keyOf(span.through()), range.count(), range.newest());
        }

        private RangeCondition toCondition() {
            return new RangeCondition(spanOf(prefix, after, through), count, newest);
        }
    }

    /** A job of a {@link Write}. */
    record JobField(String queue, boolean create, String id, Bytes value, int delaySeconds, Long atMs, String context) {
        public JobField {
            Limits.require(queue != null, "queue is missing");
            QueueStore.KIND.checkedGroupOf(queue);
            context = Objects.toString(context, "");
            final var _ = new NewJob(id, value, delaySeconds, atMs, null, false, context);
        }

        public static JobField of(final Message job, final boolean create) {
            return new JobField(
                    job.recipient(), create, job.key(), job.value(), job.delayS(), job.atMs(), job.context());
        }

        private Message toMessage() {
            return new Message(Message.Kind.JOB, queue, id, value, delaySeconds, atMs, context);
        }
    }

    /** An event of a {@link Write}. */
    record EventField(String topic, boolean create, String key, Bytes value) {
        public EventField {
            Limits.require(topic != null, "topic is missing");
            TopicStore.KIND.checkedGroupOf(topic);
            key = Limits.checkedEventKey(key);
            Limits.require(
                    value != null && value.length() <= StoredEvent.VALUE_BYTES_MAX,
                    "an event must have a value of at most " + StoredEvent.VALUE_BYTES_MAX + " bytes");
        }

        public static EventField of(final Message event, final boolean create) {
            return new EventField(event.recipient(), create, event.key(), event.value());
        }

        private Message toMessage() {
            return Message.event(topic, key, value);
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
            final var _ = token == null ? Fence.removalOf(name) : Fence.of(name, token);
        }

        /** The field for a node that speaks this version; null for null. */
        public static FenceField of(final Fence given, final ProtocolVersion version) {
            if (given == null) {
                return null;
            }
            final Fence fence = version.knowsBareNames() ? given : given.asOfRelease06();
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

    record Destroy(String map, Long timeoutMs) implements MapCall {}

    record Watch(String session, long id, String map, EncodedKey key, boolean prefix) implements Call.ToWatch {
        public Watch {
            Limits.require(key != null, "key is missing");
        }

        @Override
        public StateName state() {
            return new StateName(MapStore.KIND, map);
        }
    }
}
