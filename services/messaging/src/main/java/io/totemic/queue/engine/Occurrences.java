/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.totemic.queue.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/** Computes the instants of a {@link Schedule} from its text. Only nodes do that, so clients need no cron library. */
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
                return ByCalendar.parse(words[2], ZoneId.of(words[1]));
            }
        } catch (final RuntimeException wrong) {
            throw new IllegalArgumentException("the schedule \"" + text + "\" is wrong: " + wrong.getMessage(), wrong);
        } catch (final LinkageError unusable) {
            // Pekko would end the process for this error.
            throw new IllegalArgumentException(
                    "the schedule \"" + text + "\" needs com.cronutils:cron-utils 9.2, which this node cannot load: "
                            + unusable,
                    unusable);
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

    /** The library sees only local times, because it would leave out a time that summer time skips. */
    record ByCalendar(ExecutionTime times, ZoneRules zone, boolean isEachHour) implements Occurrences {

        private static final int CRONTAB_FIELDS = 5;
        private static final int HOUR_FROM_END = 4;
        private static final int COUNT_MAX = 1_000;
        private static final Map<String, String> NICKNAMES = Map.of(
                "@hourly",
                "0 * * * *",
                "@daily",
                "0 0 * * *",
                "@midnight",
                "0 0 * * *",
                "@weekly",
                "0 0 * * 0",
                "@monthly",
                "0 0 1 * *",
                "@yearly",
                "0 0 1 1 *",
                "@annually",
                "0 0 1 1 *");
        private static final CronParser CRONTAB =
                new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
        private static final CronParser SPRING =
                new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.SPRING53));

        static ByCalendar parse(final String text, final ZoneId zone) {
            final String expression = NICKNAMES.getOrDefault(text, text);
            final String[] fields = expression.split(" ", -1);
            if (fields.length != CRONTAB_FIELDS && fields.length != CRONTAB_FIELDS + 1) {
                throw new IllegalArgumentException(
                        "a cron expression must have five fields, or six with seconds first");
            }
            final CronParser parser = fields.length == CRONTAB_FIELDS ? CRONTAB : SPRING;
            return new ByCalendar(
                    ExecutionTime.forCron(parser.parse(expression)),
                    zone.getRules(),
                    fields[fields.length - HOUR_FROM_END].equals("*"));
        }

        @Override
        public long next(final long anchorMs, final long afterMs) {
            final Instant after = Instant.ofEpochMilli(afterMs).truncatedTo(ChronoUnit.SECONDS);
            return (isEachHour ? nextAtUsualRate(after.plusSeconds(1)) : nextOnce(after))
                    .map(Instant::toEpochMilli)
                    .orElse(NEVER);
        }

        private Optional<LocalDateTime> nextLocal(final LocalDateTime after) {
            return times.nextExecution(after.atZone(ZoneOffset.UTC))
                    .map(ZonedDateTime::toLocalDateTime)
                    .filter(after::isBefore);
        }

        private Optional<Instant> nextAtUsualRate(final Instant from) {
            final ZoneOffset offset = zone.getOffset(from);
            final ZoneOffsetTransition change = zone.nextTransition(from);
            return nextLocal(LocalDateTime.ofInstant(from.minusSeconds(1), offset))
                    .map(local -> local.toInstant(offset))
                    .flatMap(next -> change == null || next.isBefore(change.getInstant())
                            ? Optional.of(next)
                            : nextAtUsualRate(change.getInstant()));
        }

        private Optional<Instant> nextOnce(final Instant after) {
            final LocalDateTime local = LocalDateTime.ofInstant(after, zone.getOffset(after));
            final ZoneOffsetTransition overlap = zone.getTransition(local);
            final boolean isSecondPass = overlap != null && !after.isBefore(overlap.getInstant());
            return nextLocal(isSecondPass ? overlap.getDateTimeBefore().minusSeconds(1) : local)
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
