/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

/** Writes bytes as Corosync's tools do: what cannot be printed is escaped. */
final class PrintableText {

    private PrintableText() {}

    /** The text of these bytes. */
    static String of(final byte[] bytes) {
        final StringBuilder text = new StringBuilder();
        for (final byte each : bytes) {
            if (each == '\\') {
                text.append("\\\\");
            } else if (each >= ' ' && each <= '~') {
                text.append((char) each);
            } else {
                // Corosync extends the sign of a byte to four bytes.
                text.append(String.format("\\x%02X", (int) each));
            }
        }
        return text.toString();
    }
}
