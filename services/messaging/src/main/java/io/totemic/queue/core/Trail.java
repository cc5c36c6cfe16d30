/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.replicated.Place;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What a job remembers of its producer and of its attempts. In the first edition of the rules that is nothing.
 *
 * @param failedAt the consumers at which it has failed, each by {@link Conduct#since}, the latest last
 * @param losses how often the process of its handler was lost
 * @param lastToken null, or that of a claim which was taken away. Its handler may still acknowledge the job
 * @param follower null, or the id under which the job waits that replaces this one
 * @param lastTick the tick from which a failure is the last one; 0 if only the attempts are limited
 */
public record Trail(
        String context, List<Long> failedAt, Need need, int losses, Place lastToken, String follower, long lastTick) {

    public static final Trail NONE = of("");

    static final int CONSUMERS_MAX = 16;

    /** A job that has been in two lost processes is likely to have ended them. */
    private static final int SUSPECT_FROM_LOSSES = 2;

    private static final int OWN_BYTES = 128;
    private static final int CONSUMER_BYTES = 24;

    /** For which consumer the next attempt waits. */
    public enum Need {
        /** For none. */
        ANY,
        /** It is the last one, so it waits for the consumer that is most likely to succeed. */
        BEST,
        /** It waits for one that may be able to decode the value. */
        READER
    }

    private static Trail of(final String context) {
        return new Trail(context, List.of(), Need.ANY, 0, null, null, 0);
    }

    static Trail beginningWith(final String context) {
        return context.isEmpty() ? NONE : of(context);
    }

    long bytes() {
        return equals(NONE) ? 0 : OWN_BYTES + StoredJob.bytesOf(context) + (long) CONSUMER_BYTES * failedAt.size();
    }

    boolean isSuspect() {
        return losses >= SUSPECT_FROM_LOSSES;
    }

    Trail failedAt(final long consumer) {
        final List<Long> all = Stream.concat(failedAt.stream().filter(each -> each != consumer), Stream.of(consumer))
                .toList();
        final List<Long> latest = List.copyOf(all.subList(Math.max(0, all.size() - CONSUMERS_MAX), all.size()));
        return new Trail(context, latest, need, losses, lastToken, follower, lastTick);
    }

    Trail with(final Need next) {
        return new Trail(context, failedAt, next, losses, lastToken, follower, lastTick);
    }

    Trail withLosses(final int count) {
        return new Trail(context, failedAt, need, count, lastToken, follower, lastTick);
    }

    Trail withLastToken(final Place token) {
        return Objects.equals(token, lastToken)
                ? this
                : new Trail(context, failedAt, need, losses, token, follower, lastTick);
    }

    Trail withFollower(final String id) {
        return new Trail(context, failedAt, need, losses, lastToken, id, lastTick);
    }

    public Trail withLastTick(final long tick) {
        if (tick == lastTick) {
            return this;
        }
        final Trail next = new Trail(context, failedAt, need, losses, lastToken, follower, tick);
        return next.equals(NONE) ? NONE : next;
    }
}
