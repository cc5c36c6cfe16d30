/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.wire;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.totemic.annotation.InternalApi;
import io.totemic.lock.ThreadLocks;
import io.totemic.map.EncodedKey;
import java.util.List;
import java.util.Objects;

/** What a client asks of its node. {@code openapi.json} explains the fields; those that were left out are null. */
@InternalApi
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "call")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Call.OpenSession.class, name = "open-session"),
    @JsonSubTypes.Type(value = Call.Heartbeat.class, name = "heartbeat"),
    @JsonSubTypes.Type(value = Call.CloseSession.class, name = "close-session"),
    @JsonSubTypes.Type(value = Call.Acquire.class, name = "acquire"),
    @JsonSubTypes.Type(value = Call.Release.class, name = "release"),
    @JsonSubTypes.Type(value = Call.Downgrade.class, name = "downgrade"),
    @JsonSubTypes.Type(value = Call.Get.class, name = "get"),
    @JsonSubTypes.Type(value = Call.Count.class, name = "count"),
    @JsonSubTypes.Type(value = Call.Scan.class, name = "scan"),
    @JsonSubTypes.Type(value = Call.Write.class, name = "write"),
    @JsonSubTypes.Type(value = Call.Destroy.class, name = "destroy"),
    @JsonSubTypes.Type(value = Call.Watch.class, name = "watch"),
    @JsonSubTypes.Type(value = Call.Unwatch.class, name = "unwatch")
})
public sealed interface Call {
    /** A call that needs a session. */
    sealed interface InSession extends Call {
        String session();
    }

    /** A call to a map. */
    sealed interface ToMap extends Call {
        String map();

        /** Whether a keeper creates the map if it does not exist. */
        boolean create();

        Long timeoutMs();
    }

    record OpenSession() implements Call {}

    record Heartbeat(String session, long waitMs) implements InSession {}

    record CloseSession(String session) implements InSession {}

    /** Names either the key of a lock or an election. Repeating it with the same id asks what became of it. */
    record Acquire(String session, long id, String key, String election, boolean shared, Long timeoutMs, Long waitMs)
            implements InSession {
        public Acquire {
            Limits.require((key == null) != (election == null), "name either a key or an election");
            if (election == null) {
                ThreadLocks.check(key, null);
            } else {
                Limits.checkElection(election);
            }
            Limits.require(election == null || !shared, "the lead of an election cannot be shared");
            Limits.require(timeoutMs == null || timeoutMs >= 0, "timeoutMs must not be negative");
        }
    }

    record Release(String session, long id) implements InSession {}

    record Downgrade(String session, long id) implements InSession {}

    record Get(String map, boolean create, Long timeoutMs, EncodedKey key) implements ToMap {
        public Get {
            Limits.checkMap(map);
            Limits.require(key != null, "key is missing");
        }
    }

    record Count(String map, boolean create, Long timeoutMs) implements ToMap {
        public Count {
            Limits.checkMap(map);
        }
    }

    /** A later page needs the cursor of the page before it, and the last key of that page. */
    record Scan(String map, boolean create, Long timeoutMs, EncodedKey prefix, String cursor, EncodedKey after)
            implements ToMap {
        public Scan {
            Limits.checkMap(map);
            Limits.require(cursor == null || after != null, "a cursor needs the last key as \"after\"");
        }
    }

    record Write(
            String map,
            boolean create,
            Long timeoutMs,
            String session,
            List<Edit> changes,
            boolean returnFormer,
            boolean allSpellings)
            implements ToMap {
        public Write {
            Limits.checkMap(map);
            Limits.require(
                    changes != null && changes.stream().allMatch(Objects::nonNull),
                    "changes must be a list of objects");
            Limits.require(
                    session != null || changes.stream().noneMatch(Edit::ephemeral),
                    "an ephemeral entry needs a session");
        }
    }

    record Destroy(String map, Long timeoutMs) implements ToMap {
        public Destroy {
            Limits.checkMap(map);
        }

        @Override
        public boolean create() {
            return false;
        }
    }

    record Watch(String session, long id, String map, EncodedKey key, boolean prefix) implements InSession {
        public Watch {
            Limits.checkMap(map);
            Limits.require(key != null, "key is missing");
        }
    }

    record Unwatch(String session, long id) implements InSession {}
}
