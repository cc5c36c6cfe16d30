/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.wire;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.totemic.annotation.InternalApi;
import io.totemic.map.EncodedKey;
import io.totemic.map.Reason;
import io.totemic.map.core.Bytes;
import io.totemic.map.core.Stored;
import io.totemic.replicated.Place;
import java.util.List;

/** What a node answers to a {@link Call}. {@code openapi.json} explains the fields. */
@InternalApi
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "answer")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Answer.Done.class, name = "done"),
    @JsonSubTypes.Type(value = Answer.NotDone.class, name = "not-done"),
    @JsonSubTypes.Type(value = Answer.SessionOpened.class, name = "session-opened"),
    @JsonSubTypes.Type(value = Answer.SessionEnded.class, name = "session-ended"),
    @JsonSubTypes.Type(value = Answer.Status.class, name = "status"),
    @JsonSubTypes.Type(value = Answer.Lock.class, name = "lock"),
    @JsonSubTypes.Type(value = Answer.Entries.class, name = "entries"),
    @JsonSubTypes.Type(value = Answer.Written.class, name = "written"),
    @JsonSubTypes.Type(value = Answer.Unmet.class, name = "unmet")
})
public sealed interface Answer {
    /** The length of the keys and values that this answer carries. */
    default long contentBytes() {
        return 0;
    }

    record Done() implements Answer {}

    record NotDone(Reason reason, String explanation) implements Answer {}

    record SessionOpened(String session, long node, long timeoutMs) implements Answer {}

    /** Nothing was done, because this node does not know the session. */
    record SessionEnded() implements Answer {}

    /** The answer to a heartbeat. A gap in the numbers means that changes may have been missed. */
    record Status(long number, boolean serving, boolean leaving, List<Lock> locks, List<Changed> changes)
            implements Answer {
        @Override
        public long contentBytes() {
            return (long) Item.FRAME_BYTES * (locks.size() + changes.size())
                    + changes.stream()
                            .flatMap(each -> each.keys().stream())
                            .mapToLong(key -> key.bytes().length())
                            .sum();
        }
    }

    /** Without keys, any entry of the watch may have changed. */
    record Changed(long id, List<EncodedKey> keys) {}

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

    /** {@code size} is that of the whole map. A cursor means that another page follows. */
    record Entries(Place version, int size, List<Item> entries, String cursor) implements Answer {
        @Override
        public long contentBytes() {
            return entries.stream().mapToLong(Item::bytes).sum();
        }
    }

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

    /** An entry. It has a key only in the answer to a scan. */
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
