/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Finished runs, one to a line, so that an interrupted comparison can continue.
 *
 * @param path of the file; null if there is none
 */
record ResultFile(Path path) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * What it holds, without a last line that was interrupted, which is removed.
     *
     * @throws ScenarioFailure if another line is no result
     */
    List<RunResult> read() {
        final List<RunResult> all = new ArrayList<>();
        if (path == null || !Files.exists(path)) {
            return all;
        }
        try {
            final String text = Files.readString(path);
            final String whole = text.substring(0, text.lastIndexOf('\n') + 1);
            for (final String line : whole.lines().toList()) {
                all.add(JSON.readValue(line, RunResult.class));
            }
            if (!whole.equals(text)) {
                Files.writeString(path, whole);
            }
            return all;
        } catch (final JsonProcessingException other) {
            throw new ScenarioFailure(
                    path + ", line " + (all.size() + 1) + ": must be a result of bench compare, "
                            + other.getOriginalMessage(),
                    other);
        } catch (final IOException unreadable) {
            throw new UncheckedIOException(path + " cannot be read", unreadable);
        }
    }

    /** Adds a line. */
    void append(final RunResult result) {
        if (path != null) {
            try {
                Files.writeString(
                        path,
                        JSON.writeValueAsString(result) + "\n",
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            } catch (final IOException refused) {
                throw new UncheckedIOException(path + " cannot be written", refused);
            }
        }
    }
}
