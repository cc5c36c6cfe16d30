/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import io.totemic.protocol.Shown;
import java.util.ArrayList;
import java.util.List;

/** Text for a terminal of 80 columns: longer lines are broken between words. */
final class TerminalText {

    static final String PLAIN = "";
    static final String BOLD = "1";
    static final String GREEN = "1;32";
    static final String YELLOW = "1;33";
    static final String RED = "1;31";
    static final String INDENT = "  ";

    private static final int COLUMNS = 80;

    /** A blank where a line may end: not between a number and its unit. */
    private static final String BREAK = " (?!(ms|s|min|h|d)(\\W|$))";

    private final boolean isColoured;
    private final StringBuilder text = new StringBuilder();

    TerminalText(final boolean isColoured) {
        this.isColoured = isColoured;
    }

    /** Begins a section. */
    void title(final String title) {
        text.append('\n');
        line(BOLD, "", title);
    }

    void indented(final String words) {
        line(PLAIN, INDENT, words);
    }

    /** Writes {@code words} after {@code begin}. Further lines are indented, so that {@code begin} is seen. */
    void line(final String colour, final String begin, final String words) {
        final String further = " ".repeat(begin.length() <= COLUMNS / 2 ? begin.length() : 2 * INDENT.length());
        final List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder(begin);
        boolean isBegun = false;
        for (final String word : Shown.text(words).split(BREAK)) {
            if (isBegun && line.length() + 1 + word.length() > COLUMNS) {
                lines.add(line.toString());
                line = new StringBuilder(further);
                isBegun = false;
            }
            line.append(isBegun ? " " : "").append(word);
            isBegun = true;
        }
        lines.add(line.toString());
        for (final String each : lines) {
            text.append(isColoured && !colour.isEmpty() ? "\u001b[" + colour + "m" + each + "\u001b[0m" : each)
                    .append('\n');
        }
    }

    /** Writes a command in one line, however long, so that it can be copied. */
    void command(final String purpose, final String command) {
        text.append(INDENT).append(Shown.text(purpose + ": " + command)).append('\n');
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
