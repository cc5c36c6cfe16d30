/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.queue.Schedule;
import io.totemic.queue.cron.CronTimes;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Optional;
import java.util.stream.LongStream;

/** Computes the instants of a {@link Schedule} from its text. */
sealed interface Occurrences {

    /** Stands for an occurrence that never comes. */
    long NEVER = Long.MAX_VALUE;

    /** The first occurrence after {@code afterMs}. {@code anchorMs} is an earlier one, or the start of the schedule. */
    long next(long anchorMs, long afterMs);

    /** The number of occurrences after that at {@code firstMs}, up to and including {@code lastMs}. */
    long countAfter(long firstMs, long lastMs);

    /** Throws {@code IllegalArgumentException} with a message for the author of the schedule. */
    static Occurrences parse(final String text) {
        final String[] words = text.split(" ", 3);
        try {
            if (words.length == 2 && words[0].equals("every")) {
                final Duration period = Duration.parse(words[1]);
                Schedule.checkPeriod(period);
                return new Periodic(period.toMillis());
            }
            if (words.length == 3 && words[0].equals("cron")) {
                return new ByCalendar(
                        CronTimes.parse(words[2]), ZoneId.of(words[1]).getRules());
            }
        } catch (final RuntimeException wrong) {
            throw new IllegalArgumentException("the schedule \"" + text + "\" is wrong: " + wrong.getMessage(), wrong);
        }
        throw new IllegalArgumentException(
                "the schedule is \"" + text + "\", must be like \"every PT1M\" or \"cron Europe/Berlin 0 6 * * *\"");
    }

    record Periodic(long periodMs) implements Occurrences {
        @Override
        public long next(final long anchorMs, final long afterMs) {
            return anchorMs + (countAfter(anchorMs, afterMs) + 1) * periodMs;
        }

        @Override
        public long countAfter(final long firstMs, final long lastMs) {
            return (lastMs - firstMs) / periodMs;
        }
    }

    /** Turns local times into instants, also where summer time skips or repeats them. */
    record ByCalendar(CronTimes times, ZoneRules zone) implements Occurrences {

        private static final int COUNT_MAX = 1_000;

        @Override
        public long next(final long anchorMs, final long afterMs) {
            final Instant after = Instant.ofEpochMilli(afterMs).truncatedTo(ChronoUnit.SECONDS);
            return (times.isEachHour() ? nextAtUsualRate(after.plusSeconds(1)) : nextOnce(after))
                    .map(Instant::toEpochMilli)
                    .orElse(NEVER);
        }

        private Optional<Instant> nextAtUsualRate(final Instant from) {
            final ZoneOffset offset = zone.getOffset(from);
            final ZoneOffsetTransition change = zone.nextTransition(from);
            return times.after(LocalDateTime.ofInstant(from.minusSeconds(1), offset))
                    .map(local -> local.toInstant(offset))
                    .flatMap(next -> change == null || next.isBefore(change.getInstant())
                            ? Optional.of(next)
                            : nextAtUsualRate(change.getInstant()));
        }

        private Optional<Instant> nextOnce(final Instant after) {
            final LocalDateTime local = LocalDateTime.ofInstant(after, zone.getOffset(after));
            final ZoneOffsetTransition overlap = zone.getTransition(local);
            final boolean isSecondPass = overlap != null && !after.isBefore(overlap.getInstant());
            return times.after(isSecondPass ? overlap.getDateTimeBefore().minusSeconds(1) : local)
                    .map(this::firstInstantOf);
        }

        private Instant firstInstantOf(final LocalDateTime local) {
            final ZoneOffsetTransition change = zone.getTransition(local);
            return change != null && change.isGap() ? change.getInstant() : local.toInstant(zone.getOffset(local));
        }

        @Override
        public long countAfter(final long firstMs, final long lastMs) {
            return LongStream.iterate(next(firstMs, firstMs), atMs -> atMs <= lastMs, atMs -> next(atMs, atMs))
                    .limit(COUNT_MAX)
                    .count();
        }
    }
}
