/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.payload.PlainPayloads;
import java.io.IOException;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ValueFormTest {
    record Order(String item) {}

    @SuppressWarnings("unchecked") // it is the class of the value
    private static PayloadCodec<Object> codecOf(final Object value) {
        return PlainPayloads.codecOf(PayloadType.of((Class<Object>) value.getClass()));
    }

    private static ValueForm formOf(final Object... values) {
        return ValueForm.commonTo(Stream.of(values).map(value -> codecOf(value).encode(value)));
    }

    @Test
    void shouldWriteWhatJavaWouldWrite() throws IOException {
        final UUID id = new UUID(1, 2);
        final Map<String, Object> values = Map.of(
                "5",
                "5",
                "6\n",
                6L,
                "7",
                7,
                "true",
                true,
                "2.5",
                2.5,
                "MONDAY",
                DayOfWeek.MONDAY,
                id.toString(),
                id,
                "{\"item\": \"tea\"}",
                new Order("tea"));
        for (final var each : values.entrySet()) {
            final Object value = each.getValue();
            assertThat(codecOf(value).decode(formOf(value).payloadOf(each.getKey())))
                    .isEqualTo(value);
        }
    }

    @Test
    void shouldRefuseTextThatTheReadersCouldNotDecode() {
        for (final Object stored : List.of(6L, 7, true, 2.5, new UUID(1, 2), new Order("tea"), new byte[1])) {
            for (final String text : List.of("many", "[1]", "")) {
                assertThatThrownBy(() -> formOf(stored).payloadOf(text))
                        .hasMessageContainingAll("does not fit the map", "--string");
            }
        }
    }

    @Test
    void shouldWriteAStringIntoAMapThatIsEmptyOrMixed() {
        assertThat(formOf()).isEqualTo(ValueForm.STRING);
        assertThat(formOf(1L, true)).isEqualTo(ValueForm.STRING);
        assertThat(formOf(1L, (short) 2)).isEqualTo(ValueForm.LONG);
    }
}
