/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.transport;

import io.totemic.fuzz.AllocationBound;
import io.totemic.fuzz.Expect;
import io.totemic.fuzz.FuzzTarget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** What a server answers to a client. */
public final class HttpReplyTarget implements FuzzTarget {
    @Override
    public boolean decode(final byte[] input) {
        try {
            Expect.that(
                    HttpReply.read(new ByteArrayInputStream(input)).body().length < input.length,
                    "the body is a part of the input");
            return true;
        } catch (final IOException refused) {
            return false;
        }
    }

    @Override
    public List<byte[]> seeds() {
        return Stream.of(
                        "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n[]",
                        "HTTP/1.1 502 No\r\nTransfer-Encoding: chunked\r\n\r\n2;a\r\n[]\r\n0\r\n\r\n")
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(64 * 1024, 200);
    }
}
