/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import io.totemic.annotation.InternalApi;
import io.totemic.topic.data.StoredEvent;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** The limits that clients and nodes both know. */
@InternalApi
public final class Limits {
    /** A session ends after so long without a heartbeat, unless its client has chosen another time. */
    public static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);

    public static final Duration SESSION_TIMEOUT_MIN = Duration.ofSeconds(3);
    public static final Duration SESSION_TIMEOUT_MAX = Duration.ofMinutes(5);

    /**
     * The greatest number of a write, and in a lasting session of a lock or a consumer. JavaScript holds it exactly.
     */
    public static final long NUMBER_MAX = (1L << 46) - 1;

    public static final int STATES_IN_SESSION_MAX = 512;
    public static final int NAME_BYTES_MAX = 128;

    /** The longest time for which a node works on one call to a state. */
    public static final Duration CALL_TIMEOUT_MAX = Duration.ofSeconds(10);

    /** The longest time for which a node holds back an answer until it has news. */
    public static final Duration WAIT_MAX = Duration.ofSeconds(5);

    /** Enough for the largest write of a map in Base64. */
    public static final int BODY_BYTES_MAX = 3 * 1024 * 1024;

    public static final int CALLS_IN_BATCH_MAX = 256;
    public static final int LOCKS_IN_SESSION_MAX = 1_024;
    public static final int WATCHES_IN_SESSION_MAX = 256;

    public static final int CONSUMERS_IN_SESSION_MAX = 256;

    private Limits() {}

    /** Returns the name of a client, or throws if operators could not be shown it. */
    public static String checkedName(final String name) {
        require(
                !name.isBlank()
                        && name.getBytes(StandardCharsets.UTF_8).length <= NAME_BYTES_MAX
                        && name.codePoints()
                                .noneMatch(each ->
                                        Character.isISOControl(each) || Character.getType(each) == Character.SURROGATE),
                "the name of a client must be one line of 1 to " + NAME_BYTES_MAX + " bytes of UTF-8");
        return name;
    }

    public static Duration checkedSessionTimeout(final Duration timeout) {
        require(
                timeout.compareTo(SESSION_TIMEOUT_MIN) >= 0 && timeout.compareTo(SESSION_TIMEOUT_MAX) <= 0,
                "the timeout of a session must be 3 s to 5 min");
        return timeout;
    }

    /** Whether a lasting session can give this number to a lock or a consumer. */
    public static boolean isId(final long id) {
        return id >= 0 && id <= NUMBER_MAX;
    }

    static void checkId(final long id, final String field) {
        require(isId(id), field + " must be 0.." + NUMBER_MAX);
    }

    /** A list that was left out is empty. */
    static <T> List<T> checkedList(final List<T> list, final String field, final int most) {
        require(
                list == null || (list.size() <= most && list.stream().allMatch(Objects::nonNull)),
                field + " must be a list of at most " + most + " items");
        return list == null ? List.of() : List.copyOf(list);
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
