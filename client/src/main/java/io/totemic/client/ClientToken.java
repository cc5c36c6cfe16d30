/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The first token of a file. While the file cannot be read, the last good token stays. Safe from any thread. */
final class ClientToken implements Supplier<String> {
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/=-]{16,1024}");

    /** What may follow the token in the file of a node, of which a client may have a copy. */
    private static final Pattern LIMITS = Pattern.compile("\\s+(#|name=|read=|write=|states=).*");

    private static final int BYTES_MAX = 4_096;

    private final Path file;
    private volatile String token;
    private volatile long readAtNs = System.nanoTime();

    ClientToken(final Path file) {
        this.file = file;
        token = read();
    }

    static String checked(final String text, final String source) {
        final String first = text.replace("\uFEFF", "")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> LIMITS.matcher(line).replaceFirst(""))
                .findFirst()
                .orElse("");
        if (!TOKEN.matcher(first).matches()) {
            throw new IllegalArgumentException(source + " must be 16 to 1024 letters, digits and . _ ~ + / = -");
        }
        return first;
    }

    private String read() {
        try (InputStream in = Files.newInputStream(file)) {
            return checked(new String(in.readNBytes(BYTES_MAX), StandardCharsets.UTF_8), "the token in " + file);
        } catch (final IOException e) {
            throw new IllegalArgumentException("the token file cannot be read: " + e, e);
        }
    }

    @Override
    public String get() {
        if (System.nanoTime() - readAtNs > TimeUnit.SECONDS.toNanos(1)) {
            readAtNs = System.nanoTime();
            try {
                token = read();
            } catch (final IllegalArgumentException e) {
                Loop.LOG.debug("The last token stays, because {}", e.getMessage());
            }
        }
        return token;
    }
}
