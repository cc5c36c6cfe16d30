/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.Shown;

/**
 * Gives an application names of its own. With the prefix {@code billing/}, {@code mails} means {@code billing/mails}.
 */
@InternalApi
public final class NamePrefix {

    public static final NamePrefix NONE = new NamePrefix("");

    /** Begins a name outside the prefix. */
    private static final String OUTSIDE = "../";

    private final String prefix;

    private NamePrefix(final String prefix) {
        this.prefix = prefix;
    }

    /**
     * A slash follows a prefix that ends in a letter or a digit, so that it cannot run into a name.
     *
     * @throws IllegalArgumentException if no token could be limited to this prefix
     */
    public static NamePrefix of(final String text) {
        if (!text.matches("[^\\s,\"'*]*")) {
            throw new IllegalArgumentException(
                    "the prefix is \"" + Shown.text(text) + "\", must have no blank, comma, quote or asterisk");
        }
        final boolean needsSlash = !text.isEmpty() && Character.isLetterOrDigit(text.codePointBefore(text.length()));
        return new NamePrefix(needsSlash ? text + "/" : text);
    }

    /** The name in the cluster. One that has the prefix already, or is empty and so not allowed, stays as it is. */
    public String resolve(final String name) {
        if (prefix.isEmpty() || name.isEmpty() || name.startsWith(prefix)) {
            return name;
        }
        return name.startsWith(OUTSIDE) ? name.substring(OUTSIDE.length()) : prefix + name;
    }
}
