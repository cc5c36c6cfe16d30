/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.protocol.Shown;
import java.util.List;
import java.util.Objects;

/**
 * One mistake in a configuration file, described so that the operator can find the line and correct it.
 *
 * <p>A file with any problem is rejected as a whole. All problems of a file are collected first, one for each mistake.
 *
 * @param file name of the file as passed to the parser
 * @param line line number of the mistake, starting at 1; 0 if it concerns the whole file, e.g. a missing key
 * @param key subject of the sentence: the path of a key ({@code totem.token}), a section or a quoted line
 * @param rule rest of the sentence: the value found and the violated rule, {@code is -1, must be ...}
 * @param correction lines that can be copied into the file to solve the problem; empty for most problems
 */
public record ConfigProblem(String file, int line, String key, String rule, List<String> correction) {

    public ConfigProblem {
        Objects.requireNonNull(file, "file");
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(rule, "rule");
        if (line < 0) {
            throw new IllegalArgumentException("line is " + line + ", must be at least 0");
        }
        correction = correction.stream().map(Shown::text).toList();
    }

    /** A problem without lines that solve it. */
    public ConfigProblem(final String file, final int line, final String key, final String rule) {
        this(file, line, key, rule, List.of());
    }

    /**
     * The message in one line, {@code FILE:LINE: KEY RULE}; without the line number if the problem concerns the whole
     * file.
     */
    @Override
    public String toString() {
        return Shown.text(Place.of(file, line) + key + " " + rule);
    }
}
