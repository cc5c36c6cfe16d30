/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import java.util.List;
import java.util.stream.Stream;

/**
 * The latest events that no caller and no handler hears of, for the log of this node. They are not stored.
 *
 * @param count how many there have been, so that a reader knows which ones are new
 */
public record Notices(long count, List<Notice> latest) {

    public static final Notices NONE = new Notices(0, List.of());

    private static final int KEPT = 16;

    public enum Kind {
        DIED,
        RAN_OUT,
        LOST,
        RESCHEDULED,
        UNDECLARED,
        NO_ROOM
    }

    public record Notice(Kind kind, String job, String detail) {}

    Notices plus(final Notice notice) {
        final Stream<Notice> kept = latest.stream().skip(latest.size() < KEPT ? 0 : 1);
        return new Notices(count + 1, Stream.concat(kept, Stream.of(notice)).toList());
    }
}
