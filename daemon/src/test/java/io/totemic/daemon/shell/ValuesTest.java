/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.PayloadType;
import io.totemic.payload.PlainPayloads;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ValuesTest {
    @Test
    void shouldWriteANumberThatEachTypeReads() throws IOException {
        for (final Object number : List.<Object>of(17, 17L, 17.0)) {
            final Object read =
                    PlainPayloads.codecOf(PayloadType.of(number.getClass())).decode(Values.ofJson("17", false));
            assertThat(read).isEqualTo(number);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "1 2", "{\"a\":", "text"})
    void shouldRefuseWhatIsNotOneValue(final String json) {
        assertThatThrownBy(() -> Values.ofJson(json, false)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shouldPrintWhatWasPut() throws IOException {
        final String plain = "{\"price\":19.90,\"amount\":12345678901234567.89}";
        final String typed = "{\"id\":{\"$uuid\":\"123e4567-e89b-12d3-a456-426614174000\"}}";

        assertThat(Values.toText(Values.ofJson(plain, false))).isEqualTo(plain);
        assertThat(Values.toJson(Values.ofJson(typed, true), true)).isEqualTo(typed);
    }

    @Test
    void shouldShowForeignBytesInBase64() {
        assertThat(Values.toJson(new byte[] {9, 9, 9}, false)).isEqualTo("{\"base64\":\"CQkJ\"}");
    }
}
