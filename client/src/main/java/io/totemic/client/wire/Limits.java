/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.wire;

import io.totemic.annotation.InternalApi;
import io.totemic.topic.data.StoredEvent;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** The limits that clients and nodes both know. */
@InternalApi
public final class Limits {
    /** The node ends a session after so long without a heartbeat. */
    public static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);

    /** The longest time for which a node works on one call to a state. */
    public static final Duration CALL_TIMEOUT_MAX = Duration.ofSeconds(10);

    /** The longest time for which a node holds back an answer until it has news. */
    public static final Duration WAIT_MAX = Duration.ofSeconds(5);

    /** Enough for the largest write of a map in Base64. */
    public static final int BODY_BYTES_MAX = 3 * 1024 * 1024;

    public static final int CALLS_IN_BATCH_MAX = 256;
    public static final int LOCKS_IN_SESSION_MAX = 1_024;
    public static final int WATCHES_IN_SESSION_MAX = 256;

    /** Each has a connection of its own. */
    public static final int CONSUMERS_IN_SESSION_MAX = 32;

    /** What the prefix of its group leaves of 128 bytes. */
    private static final int ELECTION_NAME_BYTES_MAX = 99;

    private Limits() {}

    public static void checkMap(final String name) {
        StateName.Kind.MAP.check(name);
    }

    public static void checkElection(final String name) {
        checkName("an election", name, ELECTION_NAME_BYTES_MAX);
    }

    static void checkName(final String of, final String name, final int bytesMax) {
        final byte[] bytes = name == null ? new byte[0] : name.getBytes(StandardCharsets.UTF_8);
        if (bytes.length == 0 || bytes.length > bytesMax || !new String(bytes, StandardCharsets.UTF_8).equals(name)) {
            throw new IllegalArgumentException("the name of " + of + " must have 1 to " + bytesMax + " bytes of UTF-8");
        }
    }

    /** A key or prefix that was left out is empty. */
    static String checkedEventKey(final String key) {
        return key == null ? "" : StoredEvent.textOf(StoredEvent.keyOf(key));
    }

    static void require(final boolean holds, final String rule) {
        if (!holds) {
            throw new IllegalArgumentException(rule);
        }
    }
}
