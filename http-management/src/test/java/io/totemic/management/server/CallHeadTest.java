/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CallHeadTest {
    private static final String USUAL = String.join(
            "\r\n",
            "POST /client/batch?raw=true HTTP/1.1",
            "Host: k1:7627",
            "AUTHORIZATION:  Bearer abc ",
            "Content-Length: 12",
            "",
            "");

    private static CallHead of(final String text) {
        return CallHead.of(ByteString.fromString(text, StandardCharsets.ISO_8859_1), "/client/");
    }

    @Test
    void shouldReadAUsualHeadOnlyWhenItIsWhole() {
        for (int length = 0; length < USUAL.length(); length++) {
            assertThat(of(USUAL.substring(0, length))).isEqualTo(CallHead.Unusual.INCOMPLETE);
        }

        assertThat(of(USUAL + "\n{"))
                .isEqualTo(new CallHead.Usual(
                        "/client/batch?raw=true",
                        Map.of("host", "k1:7627", "authorization", "Bearer abc", "content-length", "12"),
                        USUAL.length(),
                        12));
    }

    /** A proxy before the node could take another length from any of these than the node would. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 12\r\nContent-Length: 12",
                "Content-Length: 12\r\nTransfer-Encoding: chunked",
                "Content-Length: 12\r\nTransfer-Encoding : chunked",
                "Content-Length: 12\r\nX: 1\r\n Transfer-Encoding: chunked",
                "Content-Length: 12\r\nX: 1\rTransfer-Encoding: chunked",
                "Content-Length: 12\nX: 1",
                "Content-Length: +12",
                "Content-Length: 1 2",
                "Content-Length: 4294967308",
                "Content-Length:",
                "Content-Length: 12\r\nExpect: 100-continue",
                "Content-Length: 12\r\nConnection: Upgrade",
                "X: 1"
            })
    void shouldLeaveAnyOtherFramingToPekko(final String fields) {
        assertThat(of(USUAL.replace("Content-Length: 12", fields))).isEqualTo(CallHead.Unusual.OTHER);
    }

    @Test
    void shouldLeaveOtherRequestsToPekko() {
        assertThat(List.of(
                        "G",
                        USUAL.replace("HTTP/1.1", "HTTP/1.0"),
                        USUAL.replace("batch", "../alive"),
                        USUAL.replace("batch", "%62atch"),
                        USUAL.replace("Host", "Hast"),
                        USUAL.replace("k1:7627", "a:b:["),
                        USUAL.replace("abc", "a".repeat(CallHead.BYTES_MAX))))
                .extracting(CallHeadTest::of)
                .containsOnly(CallHead.Unusual.OTHER);
    }
}
