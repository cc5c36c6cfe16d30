/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.Shown;

/**
 * Gives an application names of its own. With the prefix {@code billing/}, {@code mails} means {@code billing/mails}.
 * Source: {@code docs/decisions/0175-a-name-means-one-thing.md}.
 */
@InternalApi
public final class NamePrefix {

    public static final NamePrefix NONE = new NamePrefix("");

    /** The key of the prefix in the configuration of a node. */
    public static final String SETTING = "totemic.prefix";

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

    /**
     * The name in the cluster. One that has the prefix already, or is empty and so not allowed, stays as it is. Resolve
     * a name only once, because the result of {@code ../rates} would get the prefix the second time.
     */
    public String resolve(final String name) {
        if (prefix.isEmpty() || name.isEmpty() || name.startsWith(prefix)) {
            return name;
        }
        return name.startsWith(OUTSIDE) ? name.substring(OUTSIDE.length()) : prefix + name;
    }

    public boolean isEmpty() {
        return prefix.isEmpty();
    }

    /** Whether this name in the cluster belongs to the application. Without a prefix, all do. */
    public boolean contains(final String inCluster) {
        return inCluster.startsWith(prefix);
    }

    /** The full name by which the application means this name in the cluster: {@link #resolve} leads back to it. */
    public String fullNameOf(final String inCluster) {
        return contains(inCluster) ? inCluster : OUTSIDE + inCluster;
    }

    /** The same without the prefix, as applications usually write it. */
    public String shortNameOf(final String inCluster) {
        return contains(inCluster) ? inCluster.substring(prefix.length()) : OUTSIDE + inCluster;
    }
}
