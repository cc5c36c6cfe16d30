/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.protocol.Shown;
import java.util.Objects;

/**
 * A part of a configuration file that has no effect, or not the effect that its author may expect.
 *
 * <p>Notices never cause a file to be rejected. The node logs them when it starts.
 *
 * @param file name of the file as passed to the parser
 * @param line line number of the key or section, starting at 1; 0 if the notice concerns the whole file
 * @param key path of the key or section, e.g. {@code totem.threads}
 * @param text what has no effect, and why
 */
public record ConfigNotice(String file, int line, String key, String text) {

    public ConfigNotice {
        Objects.requireNonNull(file, "file");
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(text, "text");
        if (line < 0) {
            throw new IllegalArgumentException("line is " + line + ", must be at least 0");
        }
    }

    /**
     * The message in one line, {@code FILE:LINE: KEY: TEXT}; without the line number if the notice concerns the whole
     * file.
     */
    @Override
    public String toString() {
        return Shown.text(Place.of(file, line) + key + ": " + text);
    }
}
