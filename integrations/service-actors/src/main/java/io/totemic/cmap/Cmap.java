/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cmap;

import io.totemic.cmap.core.CmapChange;
import io.totemic.cmap.core.CmapRefusal;
import io.totemic.cmap.core.CmapTracker;
import io.totemic.cmap.core.CmapValue;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages of the configuration map. Source: cmap_overview(3). */
public final class Cmap {

    private Cmap() {}

    /** The two maps. */
    public enum Name {
        /** The configuration, and what the node and its users write. */
        CONFIGURATION,
        /** The counters of the node; read-only. */
        STATISTICS
    }

    /** Messages that the map accepts. */
    public sealed interface Command {}

    /** A request of a user. It is answered once, after the notifications of the changes that it makes. */
    public sealed interface Request extends Command {
        ActorRef<Answer> replyTo();
    }

    /** Answer with the value of a key. */
    public record Get(Name map, String key, ActorRef<Answer> replyTo) implements Request {}

    /** Answer with all keys that start with {@code prefix}. */
    public record List(Name map, String prefix, ActorRef<Answer> replyTo) implements Request {}

    /** Set a key, whatever type it had before. */
    public record Set(Name map, String key, CmapValue value, ActorRef<Answer> replyTo) implements Request {}

    /** Delete a key. */
    public record Delete(Name map, String key, ActorRef<Answer> replyTo) implements Request {}

    /** Add {@code step} to an integer. */
    public record Adjust(Name map, String key, int step, ActorRef<Answer> replyTo) implements Request {}

    /** Notify {@code subscriber} of changes, until it ends or {@link Untrack} arrives. */
    public record Track(Name map, CmapTracker tracker, ActorRef<Changed> subscriber, ActorRef<Answer> replyTo)
            implements Request {}

    /** Stop the notifications of this tracker. */
    public record Untrack(long tracker, ActorRef<Answer> replyTo) implements Request {}

    /**
     * The node writes keys, including those that users may not change.
     *
     * @param values null for a key that is to be deleted
     */
    public record Publish(SortedMap<String, CmapValue> values) implements Command {

        public Publish {
            values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        }

        /** One key. */
        public static Publish of(final String key, final CmapValue value) {
            return new Publish(new TreeMap<>(Map.of(key, value)));
        }
    }

    record StatisticsRead(SortedMap<String, CmapValue> values) implements Command {}

    record StatisticsOld() implements Command {}

    record CompareStatistics() implements Command {}

    record SubscriberEnded(ActorRef<Changed> subscriber) implements Command {}

    /** The answer to a request. */
    public sealed interface Answer {}

    /** The request was carried out. */
    public record Done() implements Answer {}

    /** The request was not carried out. */
    public record Refused(CmapRefusal why) implements Answer {}

    /** The value of the key. */
    public record Found(CmapValue value) implements Answer {}

    /** Keys with their values, in the order of their bytes. */
    public record Listed(SortedMap<String, CmapValue> values) implements Answer {}

    /** The subscriber is notified of changes from now on, with this number. */
    public record Tracking(long tracker) implements Answer {}

    /** Notifies a subscriber of a change: once for all its trackers, or their number could flood its mailbox. */
    public record Changed(java.util.List<Long> trackers, CmapChange change) {}
}
