/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.setup;

import io.totemic.client.credentials.ClientFolder;
import io.totemic.client.credentials.SavedText;
import io.totemic.client.credentials.TokenLine;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Replaces one token in two steps, between which the hosts admit both. The lines of other tokens stay as they are.
 *
 * @param users the folder of those who send the token
 * @param files the files of the hosts that admit it
 */
record TokenChange(ClientFolder users, List<Path> files) {

    private static final String RETIRED = "# retired";
    private static final int TOKEN_BYTES = 24;
    private static final SecureRandom RANDOM = new SecureRandom();

    static String newToken() {
        final byte[] secret = new byte[TOKEN_BYTES];
        RANDOM.nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }

    /**
     * The new contents for a second token with the same limits. The users' file comes last, so that they never have a
     * token that a host lacks.
     */
    Map<Path, String> begin() throws IOException {
        final String old = current();
        final String next = newToken();
        final Map<Path, String> contents = new LinkedHashMap<>();
        for (final Path file : files) {
            final List<String> lines = new ArrayList<>();
            for (final String line : linesWith(old, file)) {
                if (tokenOf(line).filter(old::equals).isPresent()) {
                    final String active = isRetired(line) ? line.substring(0, line.lastIndexOf(RETIRED)) : line;
                    lines.add(active.replace(old, next).stripTrailing());
                    lines.add(active.stripTrailing() + " " + RETIRED);
                } else {
                    lines.add(line);
                }
            }
            contents.put(file, String.join("\n", lines) + "\n");
        }
        contents.put(users.tokenFile(), next + "\n");
        return contents;
    }

    /** The new contents without the retired tokens, of those files that have any. */
    Map<Path, String> finish() throws IOException {
        final String inUse = current();
        final Map<Path, String> contents = new LinkedHashMap<>();
        for (final Path file : files) {
            final List<String> lines = new ArrayList<>(linesWith(inUse, file));
            if (lines.removeIf(line -> isRetired(line)
                    && tokenOf(line).filter(token -> !token.equals(inUse)).isPresent())) {
                contents.put(file, String.join("\n", lines) + "\n");
            }
        }
        return contents;
    }

    private String current() throws IOException {
        try {
            return TokenLine.firstIn(SavedText.decode(SavedText.read(users.tokenFile())));
        } catch (final IllegalArgumentException mistake) {
            throw new IllegalArgumentException(users.tokenFile() + ": " + mistake.getMessage(), mistake);
        }
    }

    private List<String> linesWith(final String token, final Path file) throws IOException {
        final List<String> lines =
                SavedText.decode(SavedText.read(file)).lines().toList();
        if (lines.stream().noneMatch(line -> tokenOf(line).equals(Optional.of(token)))) {
            throw new IllegalArgumentException(file + " must have a line with the token of " + users.tokenFile());
        }
        return lines;
    }

    private static Optional<String> tokenOf(final String line) {
        return TokenLine.allIn(line).stream().map(TokenLine::token).findFirst();
    }

    private static boolean isRetired(final String line) {
        return line.stripTrailing().endsWith(RETIRED);
    }
}
