/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.function.IntFunction;

/**
 * Keeps text from users text, wherever it is shown. Names of maps, groups, locks and files come from anywhere, and must
 * not begin a line of a log, control a terminal, or change a suggested command.
 */
@InternalApi
public final class Shown {

    private static final int ZERO_WIDTH_NON_JOINER = 0x200C;
    private static final int ZERO_WIDTH_JOINER = 0x200D;

    private static final int IPV6_GROUPS = 8;

    private Shown() {}

    /** For a log, a terminal or a message: one line, with {@code ?} for each character that cannot be printed. */
    public static String text(final String text) {
        return replaced(text, character -> "?");
    }

    /** The first {@code chars} of a text, or one less if that would cut a character in two. */
    public static String beginning(final String text, final int chars) {
        if (text.length() <= chars) {
            return text;
        }
        return text.substring(0, chars > 0 && Character.isHighSurrogate(text.charAt(chars - 1)) ? chars - 1 : chars);
    }

    /** As one word of a shell command, which gives the program exactly this text. */
    public static String word(final Object argument) {
        final String text = argument.toString();
        if (text.matches("[A-Za-z0-9_./:,@%+=-]+")) {
            return text;
        }
        if (isText(text)) {
            return "'" + text.replace("'", "'\\''") + "'";
        }
        return "$'" + replaced(text.replace("\\", "\\\\").replace("'", "\\'"), Shown::octalBytes) + "'";
    }

    /** As a string of Java, with its quotes. The compiler would end the line at the numeric escape of a line break. */
    public static String literal(final String text) {
        return '"' + json(withEscapedQuotes(text).replace("\n", "\\n").replace("\r", "\\r")) + '"';
    }

    /** As a string of JSON, with its quotes. */
    public static String jsonString(final String text) {
        return '"' + json(withEscapedQuotes(text)) + '"';
    }

    private static String withEscapedQuotes(final String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"");
    }

    /** One line of JSON with the same meaning. Writers of JSON leave some control characters as they are. */
    public static String json(final String line) {
        return replaced(line, Shown::escape);
    }

    /**
     * An address as people and other programs write it: {@code fe80::1}, where the JDK has
     * {@code fe80:0:0:0:0:0:0:1%2}. Source: RFC 5952.
     */
    public static String address(final InetAddress address) {
        final String whole = address.getHostAddress().replaceFirst("%.*", "");
        for (int zeros = IPV6_GROUPS; zeros >= 2 && address instanceof Inet6Address; zeros--) {
            final String shortened = whole.replaceFirst("(^|:)0(:0){" + (zeros - 1) + "}(:|$)", "::");
            if (!shortened.equals(whole)) {
                return shortened;
            }
        }
        return whole;
    }

    /** Whether all characters can be printed. */
    public static boolean isText(final String text) {
        return text.codePoints().allMatch(Shown::isPrintable);
    }

    private static String replaced(final String text, final IntFunction<String> replacement) {
        if (isText(text)) {
            return text;
        }
        final StringBuilder shown = new StringBuilder();
        text.codePoints().forEach(character -> {
            if (isPrintable(character)) {
                shown.appendCodePoint(character);
            } else {
                shown.append(replacement.apply(character));
            }
        });
        return shown.toString();
    }

    private static boolean isPrintable(final int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR, Character.SURROGATE ->
                false;
            // Some of these reverse the rest of a line. Persian and emoji need the joiners.
            case Character.FORMAT -> character == ZERO_WIDTH_NON_JOINER || character == ZERO_WIDTH_JOINER;
            default -> true;
        };
    }

    private static String escape(final int character) {
        final StringBuilder escaped = new StringBuilder();
        for (final char unit : Character.toChars(character)) {
            escaped.append(String.format("\\u%04x", (int) unit));
        }
        return escaped.toString();
    }

    private static String octalBytes(final int character) {
        final StringBuilder escaped = new StringBuilder();
        for (final byte each : Character.toString(character).getBytes(StandardCharsets.UTF_8)) {
            escaped.append(String.format("\\%03o", each & 0xFF));
        }
        return escaped.toString();
    }
}
