/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.setup;

import io.totemic.protocol.Shown;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.util.IPAddress;

/** The names and addresses of hosts, as operators type them. */
final class Names {

    private static final String LABEL = "[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?";
    private static final Pattern NAME = Pattern.compile(LABEL + "(\\." + LABEL + ")*");
    private static final int NAME_MAX = 253;

    private Names() {}

    /**
     * Each name in lower case, without brackets or a final dot. A word may have several, with commas.
     *
     * @throws IllegalArgumentException for a word that is no name or address
     */
    static List<String> of(final List<String> words, final boolean allowsWildcards) {
        return words.stream()
                .flatMap(word -> Stream.of(word.split(",")))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .map(word -> checked(word, allowsWildcards))
                .toList();
    }

    private static String checked(final String word, final boolean allowsWildcards) {
        final String name =
                word.toLowerCase(Locale.ROOT).replaceFirst("^\\[(.*)]$", "$1").replaceFirst("\\.$", "");
        final String bare = allowsWildcards && name.startsWith("*.") ? name.substring(2) : name;
        final boolean isName = name.length() <= NAME_MAX && NAME.matcher(bare).matches() && !bare.matches("[0-9.]+");
        if (!isName && (!isAddress(name) || name.matches("[0.:]+"))) {
            throw new IllegalArgumentException(
                    Shown.text(word) + " must be the name or the IP address of a host, without a scheme or a port");
        }
        return name;
    }

    static boolean isAddress(final String name) {
        return IPAddress.isValid(name);
    }

    static boolean isLoopback(final String name) {
        return isAddress(name) && (name.startsWith("127.") || name.equals("::1"));
    }

    static String withPort(final String name, final int port) {
        return (name.contains(":") ? "[" + name + "]" : name) + ":" + port;
    }
}
