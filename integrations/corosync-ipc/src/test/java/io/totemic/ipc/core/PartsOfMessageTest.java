/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class PartsOfMessageTest {

    private static final int CONTINUED = 2;

    private final PartsOfMessage parts = new PartsOfMessage();

    @Test
    void shouldPutAMessageTogether() {
        assertThat(parts.add(part(CpgMessages.FIRST_PART, 7, "abc"))).isEqualTo(ClientError.OK);
        assertThat(parts.add(part(CONTINUED, 7, "de"))).isEqualTo(ClientError.OK);
        assertThat(parts.take()).isNull();
        assertThat(parts.add(part(CpgMessages.LAST_PART, 7, "fg"))).isEqualTo(ClientError.OK);

        assertThat(parts.take()).isEqualTo("abcdefg".getBytes(StandardCharsets.US_ASCII));
        assertThat(parts.take()).as("once").isNull();
    }

    @Test
    void shouldBeginAgainWithAFirstPart() {
        parts.add(part(CpgMessages.FIRST_PART, 7, "abc"));
        parts.add(part(CpgMessages.FIRST_PART, 2, "xy"));

        assertThat(parts.take()).isEqualTo("xy".getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void shouldRefuseWhatDoesNotFit() {
        assertThat(parts.add(part(CONTINUED, 7, "abc"))).as("no begin").isEqualTo(ClientError.INVALID_PARAM);
        assertThat(parts.add(part(CpgMessages.FIRST_PART, Integer.MAX_VALUE, "a")))
                .isEqualTo(ClientError.TOO_BIG);
        assertThat(parts.add(part(CpgMessages.FIRST_PART, -1, "a"))).isEqualTo(ClientError.TOO_BIG);
        parts.add(part(CpgMessages.FIRST_PART, 4, "abc"));
        assertThat(parts.add(part(CpgMessages.LAST_PART, 4, "de")))
                .as("too much")
                .isEqualTo(ClientError.INVALID_PARAM);
        assertThat(parts.take()).isNull();
    }

    private static ClientRequest part(final int kind, final int wholeBytes, final String text) {
        return new RequestWriter(CpgMessages.PART, 56 + text.length())
                .s32(32, wholeBytes)
                .s32(40, text.length())
                .s32(48, kind)
                .text(56, text)
                .read();
    }
}
