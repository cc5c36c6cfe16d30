/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.group.Payload;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class PartsOfMessageTest {

    private static final int CONTINUED = 2;

    @Test
    void shouldPutAKeptMessageTogether() {
        final PartsOfMessage parts = new PartsOfMessage(7, true);
        parts.add(part(CpgMessages.FIRST_PART, 7, "abc"));
        parts.add(part(CONTINUED, 7, "de"));
        assertThat(parts.isComplete()).isFalse();

        parts.add(part(CpgMessages.LAST_PART, 7, "fg"));

        assertThat(parts.isComplete()).isTrue();
        assertThat(parts.kept()).isEqualTo("abcdefg".getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void shouldSayWhereAPartBelongsThatIsPassedOn() {
        final PartsOfMessage parts = new PartsOfMessage(7, false);
        parts.add(part(CpgMessages.FIRST_PART, 7, "abc"));

        final Payload second = parts.add(part(CONTINUED, 7, "de"));

        assertThat(second.bytes()).isEqualTo("de".getBytes(StandardCharsets.US_ASCII));
        assertThat(second.offset()).isEqualTo(3);
        assertThat(second.wholeLength()).isEqualTo(7);
        assertThat(parts.kept()).isNull();
    }

    @Test
    void shouldRefuseWhatDoesNotFit() {
        assertThat(PartsOfMessage.isLength(Integer.MAX_VALUE)).isFalse();
        assertThat(PartsOfMessage.isLength(-1)).isFalse();
        final PartsOfMessage parts = new PartsOfMessage(4, true);
        parts.add(part(CpgMessages.FIRST_PART, 4, "abc"));

        assertThat(parts.add(part(CpgMessages.LAST_PART, 4, "de"))).isNull();
        assertThat(parts.isComplete()).isFalse();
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
