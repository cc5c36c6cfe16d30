/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.server;

import io.totemic.fuzz.AllocationBound;
import io.totemic.fuzz.Expect;
import io.totemic.fuzz.FuzzTarget;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.util.ByteString;

/** The head of a client's call. What is taken as usual has one possible length, however its bytes were split. */
public final class CallHeadTarget implements FuzzTarget {
    private static final String PREFIX = "/client/";
    private static final Pattern LENGTH = Pattern.compile("(?i)\\r\\ncontent-length: *([0-9]+) *(?=\\r\\n)");

    @Override
    public boolean decode(final byte[] input) {
        final ByteString bytes = ByteString.fromArray(input);
        if (!(CallHead.of(bytes, PREFIX) instanceof CallHead.Usual usual)) {
            return false;
        }
        final String head = bytes.take(usual.headBytes()).decodeString(StandardCharsets.ISO_8859_1);
        Expect.that(head.indexOf("\r\n\r\n") == head.length() - 4, "a head ends at its first empty line");
        Expect.that(
                head.replace("\r\n", "").chars().allMatch(each -> each >= ' ' && each <= '~'),
                "a head has no other control characters");
        Expect.that(
                LENGTH.matcher(head)
                                .results()
                                .map(found -> Integer.valueOf(found.group(1)))
                                .toList()
                                .equals(List.of(usual.bodyBytes()))
                        && !head.toLowerCase(Locale.ROOT).contains("\ntransfer-encoding:"),
                "a head has one length");
        Expect.that(
                CallHead.of(bytes.take(usual.headBytes() - 1), PREFIX) == CallHead.Unusual.INCOMPLETE,
                "the beginning of a head is no head");
        Expect.that(HttpRequest.POST(usual.target()).getUri().isRelative(), "Pekko can read the target");
        return true;
    }

    @Override
    public List<byte[]> seeds() {
        return List.of(("POST /client/batch?raw=true HTTP/1.1\r\nHost: k1:7627\r\nAuthorization: Bearer abc\r\n"
                        + "Connection: close\r\nContent-Length: 2\r\n\r\n[]")
                .getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public AllocationBound bound() {
        // Nearly all of this is for the checks above, and for Pekko's parser of the target.
        return new AllocationBound(64 * 1024, 2_000);
    }
}
