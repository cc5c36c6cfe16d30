/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.migration;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;

/**
 * {@code lives_N} from format 1 of release 0.2 to format 2. Format 1 is the title, and at least one line of three
 * words. A line with format and checksum is put between them.
 */
final class ChecksumForLives implements Step {
    private static final String TITLE = "totemic lives 1\n";

    @Override
    public Optional<byte[]> apply(final String name, final byte[] content) {
        if (!name.startsWith("lives_")) {
            return Optional.empty();
        }
        final String text = new String(content, StandardCharsets.UTF_8);
        if (!text.startsWith(TITLE) || text.equals(TITLE) || !text.endsWith("\n")) {
            return Optional.empty();
        }
        final String body = text.substring(TITLE.length());
        if (!body.lines().allMatch(line -> line.split(" ", -1).length == 3)) {
            return Optional.empty();
        }
        final byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        final String checksum = HexFormat.of().toHexDigits(Step.checksum(name, bytes, bytes.length));
        return Optional.of((TITLE + "format 2 checksum " + checksum + "\n" + body).getBytes(StandardCharsets.UTF_8));
    }
}
