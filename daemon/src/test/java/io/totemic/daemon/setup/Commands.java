/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.Daemon;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs commands for a test: those of Totemic in this process, and others as children. */
final class Commands {

    record Result(int status, String text) {}

    private Commands() {}

    /** {@code totemic setup} or {@code totemic renew}, for this directory. */
    static Result on(final Path directory, final String line) {
        final StringWriter text = new StringWriter();
        final String[] words = Stream.concat(Stream.of(line.split(" ")), Stream.of("--directory=" + directory))
                .toArray(String[]::new);
        final int status = Daemon.commandLine(words[0])
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute(words);
        return new Result(status, text.toString());
    }

    static void succeed(final Path directory, final String line) {
        final Result result = on(directory, line);
        assertThat(result.status).as(result.text).isZero();
    }

    static Result run(final ProcessBuilder command) throws IOException, InterruptedException {
        final Process process = command.redirectErrorStream(true).start();
        final String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), text);
    }
}
