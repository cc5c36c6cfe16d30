/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.protocol.Shown;

/** Formats the location to which a message refers, as the start of that message. */
final class Place {

    private static final int MAX_SHOWN = 60;

    private Place() {}

    /** {@code FILE:LINE: }, or {@code FILE: } for line 0. */
    static String of(final String file, final int line) {
        return line == 0 ? file + ": " : file + ":" + line + ": ";
    }

    /**
     * Makes text of the file suitable for a one-line message: shortens it and replaces unprintable characters by
     * {@code ?}.
     */
    static String shown(final String text) {
        if (text.isEmpty()) {
            return "empty";
        }
        return text.codePointCount(0, text.length()) > MAX_SHOWN
                ? Shown.text(text.substring(0, text.offsetByCodePoints(0, MAX_SHOWN))) + "..."
                : Shown.text(text);
    }
}
