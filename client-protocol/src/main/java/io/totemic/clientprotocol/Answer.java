/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.totemic.annotation.InternalApi;
import io.totemic.lock.Leader;
import io.totemic.map.EncodedKey;
import io.totemic.map.Reason;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Stored;
import io.totemic.queue.JobCounts;
import io.totemic.queue.QueueStore;
import io.totemic.queue.Submission;
import io.totemic.replicated.Place;
import io.totemic.topic.data.Page;
import io.totemic.topic.data.StoredEvent;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a node answers to a {@link Call}. {@code openapi.json} explains the fields. A type that the Java client does not
 * know has answers of its own, each with a {@code JsonTypeName}.
 */
@InternalApi
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "answer")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Answer.Done.class, name = "done"),
    @JsonSubTypes.Type(value = Answer.NotDone.class, name = "not-done"),
    @JsonSubTypes.Type(value = Answer.SessionOpened.class, name = "session-opened"),
    @JsonSubTypes.Type(value = Answer.SessionEnded.class, name = "session-ended"),
    @JsonSubTypes.Type(value = Answer.Checked.class, name = "checked"),
    @JsonSubTypes.Type(value = Answer.Leading.class, name = "leader"),
    @JsonSubTypes.Type(value = Answer.StoredLimits.class, name = "limits"),
    @JsonSubTypes.Type(value = Answer.Status.class, name = "status"),
    @JsonSubTypes.Type(value = Answer.Lock.class, name = "lock"),
    @JsonSubTypes.Type(value = Answer.Entries.class, name = "entries"),
    @JsonSubTypes.Type(value = Answer.Excerpt.class, name = "excerpt"),
    @JsonSubTypes.Type(value = Answer.RangeChanged.class, name = "range-changed"),
    @JsonSubTypes.Type(value = Answer.Written.class, name = "written"),
    @JsonSubTypes.Type(value = Answer.Unmet.class, name = "unmet"),
    @JsonSubTypes.Type(value = Answer.StaleToken.class, name = "stale-token"),
    @JsonSubTypes.Type(value = Answer.AtPlace.class, name = "place"),
    @JsonSubTypes.Type(value = Answer.Events.class, name = "events"),
    @JsonSubTypes.Type(value = Answer.Effect.class, name = "effect"),
    @JsonSubTypes.Type(value = Answer.Counts.class, name = "counts"),
    @JsonSubTypes.Type(value = Answer.Jobs.class, name = "jobs")
})
public interface Answer {
    /** The length of the keys and values that this answer carries. */
    default long contentBytes() {
        return 0;
    }

    record Done() implements Answer {}

    /** The code is a string, because a later node may have more of them. */
    record NotDone(Reason reason, String code, String explanation) implements Answer {
        /** A refusal that has no more to say to a program than its reason. */
        public NotDone(final Reason reason, final String explanation) {
            this(reason, reason.name(), explanation);
        }
    }

    /**
     * A session was opened or resumed, and later calls name it by this text.
     *
     * @param version the latest one that client and node both speak
     * @param resumable true if the session outlives its node; otherwise null
     * @param cluster the identity of the cluster, which a restore changes; null while it has none
     */
    record SessionOpened(String session, long node, long timeoutMs, int version, Boolean resumable, String cluster)
            implements Answer {}

    /**
     * Nothing was done, because this node does not know the session.
     *
     * @param explanation null if a lasting session may be resumed; otherwise why it has ended for good
     */
    record SessionEnded(String explanation) implements Answer {

        public static final SessionEnded HERE = new SessionEnded(null);
    }

    /**
     * The states that are not open on this node, and those that are open but do not serve.
     *
     * @param full true if the node has no room for another session; null if it has
     */
    record Checked(long node, List<StateName> absent, List<StateName> unserved, Boolean full) implements Answer {
        /** Whether the node would take a session that is now on {@code present}. */
        public boolean hasRoomForOneFrom(final long present) {
            return node == present || !Boolean.TRUE.equals(full);
        }
    }

    /** Each is 0 if the state has its default. */
    record StoredLimits(long bytes, int events, int ageSeconds) implements Answer {}

    /** All fields are null if nobody leads. */
    record Leading(String name, Place token, String value) implements Answer {

        public static Leading of(final Optional<Leader> leader) {
            return leader.map(one ->
                            new Leading(one.name(), one.token(), one.value().orElse(null)))
                    .orElse(new Leading(null, null, null));
        }

        public Optional<Leader> toLeader() {
            return Optional.ofNullable(name).map(known -> new Leader(known, token, Optional.ofNullable(value)));
        }
    }

    /**
     * The answer to a heartbeat. A gap in the numbers means that changes may have been missed.
     *
     * @param unserved the states of a lasting session that do not serve on this node; null for none
     * @param lost the states that no longer have anything of that session; null for none
     * @param consumers those that should ask for their news; null for none
     * @param overloaded true if the node itself has lately been slow enough to delay leases; otherwise null
     * @param draining true if the node is leaving, but serves the session until it has moved; otherwise null
     */
    record Status(
            long number,
            boolean serving,
            boolean leaving,
            List<Lock> locks,
            List<Changed> changes,
            List<Quiet> quiet,
            List<StateName> unserved,
            List<StateName> lost,
            List<Long> consumers,
            Boolean overloaded,
            Boolean draining)
            implements Answer {

        public Status {
            quiet = Objects.requireNonNullElse(quiet, List.of());
        }

        @Override
        public long contentBytes() {
            return (long) Item.FRAME_BYTES * (locks.size() + changes.size() + quiet.size())
                    + changes.stream()
                            .flatMap(each -> each.keys().stream())
                            .mapToLong(key -> key.bytes().length())
                            .sum();
        }
    }

    /** Without keys, any entry of the watch may have changed. */
    record Changed(long id, List<EncodedKey> keys) {}

    /** No key of this watch has changed after {@code from} and up to {@code until}. */
    record Quiet(long id, Place from, Place until) {}

    enum LockState {
        WAITING,
        GRANTED,
        LOST,
        BUSY,
        NOT_SERVING,
        FULL
    }

    /** The client holds the lock for {@code leaseMs} from when it has <i>sent</i> the call that this answers. */
    record Lock(long id, LockState state, Place token, long leaseMs, String explanation) implements Answer {}

    /**
     * {@code size} is that of the whole map. A cursor means that another page follows. The last three fields are null
     * unless this answers a scan with {@code since}.
     *
     * @param whole whether these are all entries, and not only those that were written since
     * @param last the greatest key of a page that has a cursor
     */
    record Entries(
            Place version,
            int size,
            List<Item> entries,
            String cursor,
            Boolean whole,
            List<EncodedKey> removed,
            EncodedKey last)
            implements Answer {
        public static Entries of(final Place version, final int size, final List<Item> entries, final String cursor) {
            return new Entries(version, size, entries, cursor, null, null, null);
        }

        /** About the length of a removed key in an answer. */
        public static long bytesOf(final EncodedKey removed) {
            return (long) Item.FRAME_BYTES + removed.bytes().length();
        }

        @Override
        public long contentBytes() {
            return entries.stream().mapToLong(Item::bytes).sum()
                    + (removed == null
                            ? 0
                            : removed.stream().mapToLong(Entries::bytesOf).sum());
        }
    }

    /** The entries of those keys of a read that have one, and its ranges in their order. */
    record Excerpt(Place version, List<Item> entries, List<RangePart> ranges) implements Answer {
        @Override
        public long contentBytes() {
            return (long) Item.FRAME_BYTES * ranges.size()
                    + Stream.concat(entries.stream(), ranges.stream().flatMap(range -> range.entries.stream()))
                            .mapToLong(Item::bytes)
                            .sum();
        }
    }

    /** How many entries a range has, and the first of them. */
    record RangePart(int count, List<Item> entries) {}

    /** Nothing was changed, because the range with this index is not as the write demands. */
    record RangeChanged(int range) implements Answer {}

    record Written(Place version, boolean formerKnown, Item former) implements Answer {
        @Override
        public long contentBytes() {
            return former == null ? 0 : former.bytes();
        }
    }

    record Unmet(int change, Item current) implements Answer {
        @Override
        public long contentBytes() {
            return current == null ? 0 : current.bytes();
        }
    }

    /** Nothing was changed, because the fence of the write has seen this later token. */
    record StaleToken(Place latest) implements Answer {}

    record AtPlace(Place place) implements Answer {}

    /** A {@link Page} of a topic. {@code missedBefore} is null unless it begins with a gap. */
    record Events(Place after, Place missedBefore, List<Event> events, Place next, boolean more) implements Answer {
        public static Events of(final Page page) {
            final List<Event> events = page.events().stream()
                    .map(event -> new Event(event.place(), StoredEvent.textOf(event.key()), event.value()))
                    .toList();
            return new Events(page.after(), page.missedBefore().orElse(null), events, page.next(), page.hasMore());
        }

        public Page toPage() {
            final List<StoredEvent> stored = events.stream()
                    .map(event -> new StoredEvent(event.place, StoredEvent.keyOf(event.key), event.value, 0))
                    .toList();
            return new Page(after, Optional.ofNullable(missedBefore), stored, next, more);
        }

        @Override
        public long contentBytes() {
            // A key is text even in a raw answer, where a character may take several bytes.
            return events.stream()
                    .mapToLong(event -> Item.FRAME_BYTES + 3L * event.key.length() + event.value.length())
                    .sum();
        }
    }

    record Event(Place place, String key, Bytes value) {}

    /** Whether a call to a queue has had its effect. Only a put has a place, or says what had its id. */
    record Effect(boolean accepted, Place place, Submission found) implements Answer {
        public static Answer of(final boolean isAccepted) {
            return new Effect(isAccepted, null, null);
        }
    }

    /** {@code repeated} is null unless it was asked for. */
    record Counts(JobCounts counts, List<QueueStore.Dead> dead, List<QueueStore.Repeated> repeated) implements Answer {
        @Override
        public long contentBytes() {
            return dead.stream()
                            .mapToLong(job -> Item.FRAME_BYTES
                                    + 3L * (job.id().length() + job.error().length())
                                    + job.value().length())
                            .sum()
                    + Objects.requireNonNullElse(repeated, List.<QueueStore.Repeated>of()).stream()
                            .mapToLong(job -> Item.FRAME_BYTES
                                    + 3L * (job.id().length() + job.schedule().length()))
                            .sum();
        }
    }

    /** The news for a consumer up to {@code last}: jobs, and the numbers of jobs that it has lost. */
    record Jobs(long last, int slots, List<ClaimedJob> jobs, List<Long> lost) implements Answer {
        @Override
        public long contentBytes() {
            return jobs.stream().mapToLong(ClaimedJob::bytes).sum();
        }
    }

    /** {@code context} is null unless the producer has given one. */
    record ClaimedJob(
            long number, String id, Bytes value, int attempt, long dueMs, long skipped, Place token, String context) {
        public long bytes() {
            return 2L * Item.FRAME_BYTES
                    + 3L * (id.length() + Objects.toString(context, "").length())
                    + value.length();
        }
    }

    /** An entry. It has a key only in the answer to a scan or a read. */
    record Item(EncodedKey key, Bytes value, Place version) {
        /** About the length of the JSON around a key and a value. */
        private static final int FRAME_BYTES = 100;

        /** Null for null. */
        public static Item of(final Stored stored) {
            return stored == null ? null : new Item(null, stored.value(), stored.version());
        }

        public static Stored toStored(final Item item) {
            return item == null ? null : new Stored(item.value, item.version, Stored.NEVER, null);
        }

        public long bytes() {
            return (long) FRAME_BYTES
                    + value.length()
                    + (key == null ? 0 : key.bytes().length());
        }
    }
}
