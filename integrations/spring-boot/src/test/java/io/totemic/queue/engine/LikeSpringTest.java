/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.queue.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.MonthDay;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.support.CronExpression;

/** Compares generated expressions of six fields with Spring's {@link CronExpression}. */
final class LikeSpringTest {

    private static final int EXPRESSIONS = 10_000;
    private static final int RUNS = 6;
    private static final List<ZoneId> ZONES = Stream.of("UTC", "Europe/Berlin", "America/New_York", "Australia/Sydney")
            .map(ZoneId::of)
            .toList();
    private static final List<String> MONTHS = List.of("JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC".split(" "));
    private static final List<String> DAYS = List.of("MON TUE WED THU FRI SAT SUN".split(" "));

    private final SplittableRandom random = new SplittableRandom(Long.getLong("totemic.seed", 88));
    private final Map<String, Integer> seen = new TreeMap<>();

    @Test
    void shouldRunWhenSpringDoesOrRefuse() {
        while (seen.getOrDefault("compared", 0) < EXPRESSIONS) {
            final String expression = String.join(
                    " ",
                    random.nextInt(3) > 0 ? "0" : listOf(() -> range(0, 59, List.of())),
                    listOf(() -> range(0, 59, List.of())),
                    listOf(() -> range(0, random.nextBoolean() ? 4 : 23, List.of())),
                    days(this::dayOfMonth),
                    random.nextBoolean() ? "*" : listOf(() -> range(1, 12, MONTHS)),
                    days(this::dayOfWeek));
            final ZoneId zone = ZONES.get(random.nextInt(ZONES.size()));
            compareOrRefuse(expression, zone);
        }

        assertThat(seen).containsKeys("29 February", "change of the clocks", "refused by both", "never due");
        assertThat(seen.getOrDefault("Spring contradicts itself", 0))
                .as("%s", seen)
                .isLessThan(EXPRESSIONS / 500);
    }

    private void compareOrRefuse(final String expression, final ZoneId zone) {
        final Occurrences ours;
        try {
            ours = Occurrences.parse(Schedule.cron(expression, zone).toString());
        } catch (final IllegalArgumentException refused) {
            if (CronExpression.isValidExpression(expression)) {
                assertThat(refused).as(expression).hasMessageContaining("never due");
            }
            count(CronExpression.isValidExpression(expression) ? "never due" : "refused by both");
            return;
        }
        final CronExpression spring = CronExpression.parse(expression);
        ZonedDateTime at = startIn(zone);
        for (int run = 0; run < RUNS; run++) {
            final long atMs = at.toInstant().toEpochMilli();
            final ZonedDateTime next =
                    Instant.ofEpochMilli(ours.next(atMs, atMs)).atZone(zone);
            final Optional<ZonedDateTime> expected = expected(expression, spring, at);
            if (!expected.equals(Optional.of(next))) {
                checkThatSpringContradictsItself(expression, at, next, expected);
            }
            if (!next.getOffset().equals(at.getOffset())
                    && Duration.between(at, next).toHours() < 3) {
                count("change of the clocks");
            }
            if (MonthDay.from(next).equals(MonthDay.of(2, 29))) {
                count("29 February");
            }
            at = next;
        }
        count("compared");
    }

    /**
     * Spring leaves out a fixed hour that summer time skips, and runs one twice that it repeats. The manual promises
     * one run then, so for such an expression Spring gives only the local time.
     */
    private static Optional<ZonedDateTime> expected(
            final String expression, final CronExpression spring, final ZonedDateTime after) {
        final CronExpression hourly = CronExpression.parse("0 0 " + expression.split(" ", -1)[2] + " * * *");
        final LocalDateTime midnight = LocalDate.EPOCH.atStartOfDay();
        if (IntStream.range(0, 24)
                .allMatch(hour -> midnight.plusHours(hour + 1).equals(hourly.next(midnight.plusHours(hour))))) {
            return Optional.ofNullable(spring.next(after));
        }
        for (LocalDateTime local = spring.next(after.toLocalDateTime()); local != null; local = spring.next(local)) {
            final ZoneOffsetTransition change = after.getZone().getRules().getTransition(local);
            final boolean isSkipped = change != null && change.isGap();
            final ZonedDateTime next =
                    isSkipped ? change.getInstant().atZone(after.getZone()) : local.atZone(after.getZone());
            if (next.isAfter(after)) {
                return Optional.of(next);
            }
        }
        return Optional.empty();
    }

    /**
     * For days such as {@code 1W}, {@code 31W} and {@code 1#5}, Spring's answer depends on where its search begins. If
     * 1 October is a Saturday, it finds Monday for {@code 1W} when it is asked on Friday, and not when it is asked on
     * Sunday. So a difference counts unless Spring agrees on the disputed day from another beginning.
     */
    private void checkThatSpringContradictsItself(
            final String expression,
            final ZonedDateTime after,
            final ZonedDateTime ours,
            final Optional<ZonedDateTime> expected) {
        final String story = expression + " after " + after + " gives " + ours + ", and in Spring " + expected;
        assertThat(expression).as(story).containsPattern("\\dW|#5");
        final boolean isDueForUs = expected.filter(ours::isAfter).isEmpty();
        final LocalDateTime day =
                (isDueForUs ? ours : expected.orElseThrow()).toLocalDate().atStartOfDay();
        final CronExpression daily = CronExpression.parse("0 0 0 " + expression.split(" ", 4)[3]);
        final Stream<Boolean> answers = IntStream.rangeClosed(0, 40)
                .mapToObj(daysBefore -> Stream.iterate(
                                day.minusDays(daysBefore).minusSeconds(1),
                                at -> at != null && !at.isAfter(day),
                                daily::next)
                        .anyMatch(day::equals));
        assertThat(answers).as(story).contains(isDueForUs);
        assertThat(expected.map(ZonedDateTime::toLocalDate)).as(story).isNotEqualTo(Optional.of(ours.toLocalDate()));
        count("Spring contradicts itself");
    }

    /** Often shortly before a change of the clocks, or before the end of February. */
    private ZonedDateTime startIn(final ZoneId zone) {
        final ZonedDateTime any =
                LocalDate.of(2027, 1, 1).atStartOfDay(zone).plusSeconds(random.nextLong(12 * 365 * 86_400L));
        final ZoneOffsetTransition change = zone.getRules().nextTransition(any.toInstant());
        if (change != null && random.nextBoolean()) {
            return change.getInstant().minusSeconds(random.nextInt(5_000)).atZone(zone);
        }
        return random.nextInt(3) == 0 ? any.withMonth(2).withDayOfMonth(26 + random.nextInt(3)) : any;
    }

    private String days(final Supplier<String> item) {
        return switch (random.nextInt(5)) {
            case 0, 1 -> "*";
            case 2 -> "?";
            default -> listOf(item);
        };
    }

    private String dayOfMonth() {
        return switch (random.nextInt(8)) {
            case 0 -> "L";
            case 1 -> "LW";
            case 2 -> "L-" + random.nextInt(1, 28);
            case 3 -> random.nextInt(1, 32) + "W";
            default -> range(1, 31, List.of());
        };
    }

    private String dayOfWeek() {
        return switch (random.nextInt(6)) {
            case 0 -> value(0, 7, DAYS) + "L";
            case 1 -> value(0, 7, DAYS) + "#" + random.nextInt(1, 6);
            default -> range(0, 7, DAYS);
        };
    }

    private String listOf(final Supplier<String> item) {
        return Stream.generate(item)
                .limit(random.nextInt(4) == 0 ? random.nextInt(2, 4) : 1)
                .collect(Collectors.joining(","));
    }

    private String range(final int min, final int max, final List<String> names) {
        final int first = random.nextInt(min, max + 1);
        // A few ranges run backwards, or beyond their field.
        final int last = random.nextInt(20) == 0 ? random.nextInt(min, max + 2) : random.nextInt(first, max + 1);
        final String range = switch (random.nextInt(3)) {
            case 0 -> "*";
            case 1 -> spelled(first, names);
            default -> spelled(first, names) + "-" + spelled(last, names);
        };
        return random.nextInt(4) == 0 ? range + "/" + random.nextInt(1, max + 3) : range;
    }

    private String value(final int min, final int max, final List<String> names) {
        return spelled(random.nextInt(min, max + 1), names);
    }

    private String spelled(final int value, final List<String> names) {
        if (value < 1 || value > names.size() || random.nextBoolean()) {
            return String.valueOf(value);
        }
        return random.nextBoolean()
                ? names.get(value - 1)
                : names.get(value - 1).toLowerCase(Locale.ROOT);
    }

    private void count(final String what) {
        seen.merge(what, 1, Integer::sum);
    }
}
