/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import io.totemic.client.credentials.TokenLine;
import io.totemic.clientprotocol.Call;
import io.totemic.gateway.Rights;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The tokens for clients, each with its rights. A line of their file is {@code TOKEN}, or for example
 * {@code TOKEN name=billing write=billing/ read=common/ states=20}. A word that begins with {@code #} begins a comment.
 *
 * @param mistakes why lines admit nobody; at most 20. They never quote a line, because any word may be a token
 */
record ClientTokens(Map<String, Rights> rightsByToken, List<String> mistakes) {
    static final ClientTokens NONE = new ClientTokens(Map.of(), List.of());

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");
    private static final int MISTAKES_MAX = 20;
    private static final String ALL_NAMES = "*";

    /** Throws {@link UnusableFileException} if the file cannot be read. */
    static ClientTokens read(final Path file) {
        return parse(TokenFile.textOf(file));
    }

    static ClientTokens parse(final String text) {
        final Map<String, Rights> found = new LinkedHashMap<>();
        final Set<String> inDoubt = new HashSet<>();
        final List<String> mistakes = new ArrayList<>();
        String lastToken = "";
        for (final TokenLine line : TokenLine.allIn(text)) {
            if (!line.beginsWithLimit()) {
                lastToken = line.token();
            }
            final Optional<String> ofForm = line.mistake();
            if (ofForm.isPresent()) {
                inDoubt.add(lastToken);
                note(mistakes, line, ofForm.get());
                continue;
            }
            try {
                final Rights rights = line.limits().isEmpty() ? Rights.PLAIN : rightsOf(line.limits());
                require(
                        found.computeIfAbsent(line.token(), token -> rights).equals(rights),
                        "an earlier line gives this token other rights");
            } catch (final IllegalArgumentException mistake) {
                inDoubt.add(lastToken);
                note(mistakes, line, mistake.getMessage());
            }
        }
        if (found.isEmpty() && mistakes.isEmpty()) {
            mistakes.add("it has no token");
        }
        found.keySet().removeAll(inDoubt);
        return new ClientTokens(found, mistakes);
    }

    /** The wrong file would otherwise fill the log. */
    private static void note(final List<String> mistakes, final TokenLine line, final String rule) {
        if (mistakes.size() < MISTAKES_MAX) {
            mistakes.add(line + ": " + rule);
        }
    }

    private static Rights rightsOf(final List<String> words) {
        final List<Call.Access> grants = new ArrayList<>();
        String name = null;
        Integer states = null;
        for (final String word : words) {
            final String value = word.substring(word.indexOf('=') + 1);
            switch (word.substring(0, word.indexOf('=') + 1)) {
                case "read=" -> grants.add(new Call.Access(false, prefixOf(value)));
                case "write=" -> grants.add(new Call.Access(true, prefixOf(value)));
                case "name=" -> {
                    require(
                            name == null && NAME.matcher(value).matches(),
                            "give name= once, with 1 to 64 letters, digits and . _ -");
                    name = value;
                }
                case "states=" -> {
                    require(states == null && NUMBER.matcher(value).matches(), "give states= once, with a number");
                    states = Integer.valueOf(value);
                }
                default ->
                    throw new IllegalArgumentException(
                            "each word after the token must begin with name=, read=, write= or states=");
            }
        }
        require(name != null, "a token with limits needs name=, which owns its sessions");
        require(!grants.isEmpty(), "a token with a name needs read= or write=; write=* allows everything");
        return new Rights(name, grants, Objects.requireNonNullElse(states, Rights.ANY_STATES));
    }

    /** An empty prefix is refused, or a variable that a script has forgotten to set would allow everything. */
    private static String prefixOf(final String value) {
        if (value.equals(ALL_NAMES)) {
            return "";
        }
        require(
                !value.isEmpty() && value.chars().noneMatch(each -> "*,\"'\uFFFD".indexOf(each) >= 0),
                "read= and write= each take one prefix in UTF-8, such as billing/, without quotes, commas or *;"
                        + " * alone stands for all names");
        return value;
    }

    private static void require(final boolean holds, final String rule) {
        if (!holds) {
            throw new IllegalArgumentException(rule);
        }
    }
}
