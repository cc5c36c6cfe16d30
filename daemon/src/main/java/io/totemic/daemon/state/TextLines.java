/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import io.totemic.protocol.Shown;
import java.io.PrintWriter;

/** Prints lines with names from an application or a file, which must not control the terminal. */
final class TextLines extends PrintWriter {

    TextLines(final PrintWriter terminal) {
        super(terminal, true);
    }

    @Override
    public void println(final String line) {
        super.println(Shown.text(line));
    }
}
