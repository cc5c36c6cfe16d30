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
                    PlainPayloads.codecOf(PayloadType.of(number.getClass())).decode(Values.ofJson("17"));
            assertThat(read).isEqualTo(number);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "1 2", "{\"a\":", "text"})
    void shouldRefuseWhatIsNotOneValue(final String json) {
        assertThatThrownBy(() -> Values.ofJson(json)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shouldShowForeignBytesInBase64() {
        assertThat(Values.toJson(new byte[] {9, 9, 9}).toString()).isEqualTo("{\"base64\":\"CQkJ\"}");
    }
}
