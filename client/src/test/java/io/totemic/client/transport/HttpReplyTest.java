/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class HttpReplyTest {
    @Test
    void shouldReadResponsesOneAfterAnotherAndRefuseATornOne() throws IOException {
        final InputStream in = new ByteArrayInputStream(
                ("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n2;x\r\nbc\r\n0\r\n\r\n"
                                + "HTTP/1.1 429 Busy\r\nconnection: Close\r\nContent-Length: 1\r\n\r\nd"
                                + "HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\n[]")
                        .getBytes(StandardCharsets.UTF_8));

        assertThat(HttpReply.read(in).body()).asString(StandardCharsets.UTF_8).isEqualTo("abc");
        assertThat(HttpReply.read(in)).returns(429, HttpReply::status).returns(true, HttpReply::isLastOnConnection);
        assertThatThrownBy(() -> HttpReply.read(in)).isInstanceOf(EOFException.class);
    }

    @Test
    void shouldSkipInterimResponsesButNotForEver() throws IOException {
        final String hint = "HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n";
        final String real = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n[]";

        assertThat(read(hint + hint + real).success()).isEqualTo("[]");
        assertThatThrownBy(() -> read(hint.repeat(100) + real)).hasMessageContaining("interim");
    }

    private static HttpReply read(final String text) throws IOException {
        return HttpReply.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }
}
