/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.queue.Schedule;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class OccurrencesTest {

    /** Berlin's clocks skip 02:00 to 03:00 on 31 March 2030, and repeat that hour on 27 October. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        30 2 * * *        | 03-30T00:00+01 | 03-30T02:30+01 03-31T03:00+02 04-01T02:30+02
        15,45 2,3 * * *   | 03-31T00:00+01 | 03-31T03:00+02 03-31T03:15+02
        30 2 * * *        | 10-27T00:00+02 | 10-27T02:30+02 10-28T02:30+01
        30 2 * * *        | 10-27T02:10+01 | 10-28T02:30+01
        */30 * * * *      | 10-27T02:10+02 | 10-27T02:30+02 10-27T02:00+01 10-27T02:30+01 10-27T03:00+01
        */30 */1 * * *    | 10-27T02:10+02 | 10-27T02:30+02 10-27T02:00+01 10-27T02:30+01 10-27T03:00+01
        */30 0-23 * * *   | 10-27T02:10+02 | 10-27T02:30+02 10-27T02:00+01 10-27T02:30+01 10-27T03:00+01
        0 0/30 0/1 * * ?  | 10-27T02:10+02 | 10-27T02:30+02 10-27T02:00+01 10-27T02:30+01 10-27T03:00+01
        30 * * * *        | 03-31T01:00+01 | 03-31T01:30+01 03-31T03:30+02
        0 6 * * MON-FRI   | 01-04T05:00+01 | 01-04T06:00+01 01-07T06:00+01
        0 6 * * 0         | 01-04T05:00+01 | 01-06T06:00+01 01-13T06:00+01
        0 6 8 * 7         | 01-04T05:00+01 | 01-06T06:00+01 01-08T06:00+01 01-13T06:00+01
        0 6 */2 * MON     | 01-04T05:00+01 | 01-07T06:00+01 01-21T06:00+01 02-11T06:00+01
        0 6 1-31/2 * mon  | 01-12T05:00+01 | 01-13T06:00+01 01-14T06:00+01 01-15T06:00+01
        0 6 * * SUN-TUE   | 01-04T05:00+01 | 01-06T06:00+01 01-07T06:00+01 01-08T06:00+01 01-13T06:00+01
        0 6 * * SAT-SUN   | 01-04T05:00+01 | 01-05T06:00+01 01-06T06:00+01 01-12T06:00+01
        0 6 * * */3       | 01-04T05:00+01 | 01-05T06:00+01 01-06T06:00+01 01-09T06:00+01
        */60 * * * *      | 01-04T05:00+01 | 01-04T06:00+01 01-04T07:00+01
        0 0 6 30W * *     | 01-04T05:00+01 | 01-30T06:00+01 03-29T06:00+01 04-30T06:00+02
        0 0 6 15,L * *    | 01-04T05:00+01 | 01-15T06:00+01 01-31T06:00+01 02-15T06:00+01 02-28T06:00+01
        @daily            | 01-04T05:00+01 | 01-05T00:00+01 01-06T00:00+01
        0 0 12 L * *      | 01-04T05:00+01 | 01-31T12:00+01 02-28T12:00+01
        0 0 6 13 * FRI    | 01-04T05:00+01 | 09-13T06:00+02 12-13T06:00+01
        */20 * * * * *    | 01-04T05:00:19.999+01 | 01-04T05:00:20+01 01-04T05:00:40+01
        """)
    void shouldFollowTheCalendar(final String expression, final String from, final String expected) {
        final Occurrences schedule = Occurrences.parse(
                Schedule.cron(expression, ZoneId.of("Europe/Berlin")).toString());
        final List<Long> instants =
                Stream.of(expected.split(" ")).map(OccurrencesTest::msOf).toList();

        assertThat(Stream.iterate(msOf(from), ms -> schedule.next(ms, ms))
                        .skip(1)
                        .limit(instants.size()))
                .containsExactlyElementsOf(instants);
        assertThat(schedule.countAfter(instants.get(0), instants.get(instants.size() - 1)))
                .isEqualTo(instants.size() - 1);
    }

    private static long msOf(final String time) {
        return OffsetDateTime.parse("2030-" + time + ":00").toInstant().toEpochMilli();
    }

    @Test
    void shouldKeepItsRateAfterMissedOccurrences() {
        final Occurrences schedule =
                Occurrences.parse(Schedule.every(Duration.ofMillis(1_500)).toString());

        assertThat(schedule.next(100, 4_600)).isEqualTo(6_100);
        assertThat(schedule.countAfter(100, 4_600)).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "every PT0S", "every day", "cron Mars 0 6 * * *", "cron UTC 0 25 * * *", "cron UTC 0 6"})
    void shouldNameAWrongSchedule(final String text) {
        assertThatThrownBy(() -> Occurrences.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining('"' + text + '"');
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0 0 6 1 NOV-FEB *  | runs backwards
        0 0 30 2 *         | never due
        0 6 L * *          | the day of the month is "L", must be 1 to 31
        0 0 6 L-29 * *     | must be 1 to 27
        0 0 6 * * 1#6      | must be 1 to 5
        */0 * * * *        | the step is "0"
        0 0 6 * * * 2030   | five fields, or six
        """)
    void shouldRefuseAnExpressionAtTheCall(final String expression, final String why) {
        assertThatThrownBy(() -> Schedule.cron(expression, ZoneId.of("UTC")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(expression, why);
    }
}
