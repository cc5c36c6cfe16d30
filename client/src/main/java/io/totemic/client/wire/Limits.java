/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.wire;

import io.totemic.annotation.InternalApi;
import io.totemic.topic.data.StoredEvent;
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

    private Limits() {}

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
