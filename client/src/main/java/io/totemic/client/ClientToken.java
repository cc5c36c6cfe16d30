/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.credentials.SavedText;
import io.totemic.client.credentials.TokenLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The first token of a file. While the file cannot be read, the last good token stays. Safe from any thread. */
final class ClientToken implements Supplier<String> {
    private final Path file;

    /** A pipe can be read only once, and to open it again might wait for ever. */
    private final boolean isReadAgain;

    private volatile String token;
    private volatile long readAtNs = System.nanoTime();

    ClientToken(final Path file) {
        this.file = file;
        token = read();
        isReadAgain = Files.isRegularFile(file);
    }

    static String checked(final String text, final String source) {
        try {
            return TokenLine.firstIn(text);
        } catch (final IllegalArgumentException mistake) {
            throw new IllegalArgumentException(source + " cannot be used: " + mistake.getMessage(), mistake);
        }
    }

    private String read() {
        try {
            return checked(SavedText.decode(SavedText.read(file)), file.toString());
        } catch (final IOException e) {
            throw new IllegalArgumentException("the token file cannot be read: " + e, e);
        }
    }

    @Override
    public String get() {
        if (isReadAgain && System.nanoTime() - readAtNs > TimeUnit.SECONDS.toNanos(1)) {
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
