/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.totemic.PayloadType;
import io.totemic.UnreadableMessageException;
import io.totemic.payload.PlainPayloads;
import org.junit.jupiter.api.Test;

/** Fields may come and go, but a value of another class must not be read as a blank one. */
final class ForeignValueTest {

    record Invoice(String number, int cents) {}

    record Mail(String to) {}

    record Letter(String to, int cents) {}

    record Bill(@JsonAlias("number") String id) {}

    record Signal() {}

    private static <T> T readAs(final Class<T> type) {
        final byte[] invoice =
                PlainPayloads.codecOf(PayloadType.of(Invoice.class)).encode(new Invoice("7", 0));
        return PlainPayloads.codecOf(PayloadType.of(type)).decode(invoice);
    }

    @Test
    void shouldRefuseAValueWithoutAFieldInCommon() {
        assertThatThrownBy(() -> readAs(Mail.class))
                .isInstanceOf(UnreadableMessageException.class)
                .hasMessageContaining("none of its fields [");
    }

    @Test
    void shouldReadAValueWithOneFieldInCommonAndAClassWithoutFields() {
        assertThat(readAs(Letter.class)).isEqualTo(new Letter(null, 0));
        assertThat(readAs(Bill.class)).isEqualTo(new Bill("7"));
        assertThat(readAs(Signal.class)).isEqualTo(new Signal());
    }
}
