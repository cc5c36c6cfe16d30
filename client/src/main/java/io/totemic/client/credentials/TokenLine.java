/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.credentials;

import io.totemic.annotation.InternalApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringTokenizer;
import java.util.regex.Pattern;

/**
 * A line of a file with tokens. Nodes, clients and commands all read such files with this class. A word that begins
 * with {@code #} begins a comment. Messages never quote a line, because any word of it may be a token. Source: RFC
 * 6750, section 2.1.
 *
 * @param number from 1
 * @param token the first word, whatever its form
 * @param limits the further words
 */
@InternalApi
public record TokenLine(int number, String token, List<String> limits) {

    private static final int LENGTH_MIN = 16;
    private static final int LENGTH_MAX = 1024;
    private static final Pattern LETTERS = Pattern.compile("[A-Za-z0-9._~+/=-]+");
    private static final Set<String> LIMITS = Set.of("name", "read", "write", "states");

    /** The lines of this text that have more than a comment. */
    public static List<TokenLine> allIn(final String text) {
        final List<TokenLine> found = new ArrayList<>();
        int number = 0;
        for (final String line : text.replace("\uFEFF", "").lines().toList()) {
            number++;
            final List<String> words = new ArrayList<>();
            final StringTokenizer rest = new StringTokenizer(line.strip());
            while (rest.hasMoreTokens()) {
                final String word = rest.nextToken();
                if (word.charAt(0) == '#') {
                    break;
                }
                words.add(word);
            }
            if (!words.isEmpty()) {
                found.add(new TokenLine(number, words.get(0), List.copyOf(words.subList(1, words.size()))));
            }
        }
        return found;
    }

    /**
     * The token that a client sends: the first. It may have a copy of a node's line, with the limits.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static String firstIn(final String text) {
        final List<TokenLine> lines = allIn(text);
        if (lines.isEmpty()) {
            throw new IllegalArgumentException("it has no token");
        }
        final TokenLine first = lines.get(0);
        if (!first.limits.isEmpty() && !isLimit(first.limits.get(0))) {
            throw new IllegalArgumentException("a token has no blanks, see line " + first.number);
        }
        return first.checkedToken();
    }

    /** Whether the first word is a limit. It may also have the form of a token, and anybody could guess that one. */
    public boolean beginsWithLimit() {
        return isLimit(token);
    }

    private static boolean isLimit(final String word) {
        final int end = word.indexOf('=');
        return end > 0 && LIMITS.contains(word.substring(0, end));
    }

    /** Why the first word is no token; empty if it is one. */
    public Optional<String> mistake() {
        if (beginsWithLimit()) {
            return Optional.of("limits must stand on the same line as their token");
        }
        if (token.indexOf('\0') >= 0) {
            return Optional.of(SavedText.UNMARKED);
        }
        return token.length() >= LENGTH_MIN
                        && token.length() <= LENGTH_MAX
                        && LETTERS.matcher(token).matches()
                ? Optional.empty()
                : Optional.of("a token must be 16 to 1024 letters, digits and . _ ~ + / = -");
    }

    /** The token; throws {@code IllegalArgumentException} with the {@link #mistake}. */
    public String checkedToken() {
        final Optional<String> mistake = mistake();
        if (mistake.isPresent()) {
            throw new IllegalArgumentException(mistake.get() + ", see line " + number);
        }
        return token;
    }

    @Override
    public String toString() {
        return "line " + number;
    }
}
