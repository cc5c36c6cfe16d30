/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.settings;

import io.totemic.protocol.Capabilities;
import java.util.Map;
import java.util.TreeSet;

/**
 * The capabilities that a node announces: those of its build, unless a system property overrides them. With fewer, a
 * new build behaves like an older one; with numbers that are not assigned yet, an upgrade to a later build can be
 * tested.
 */
public final class ClaimedCapabilities {

    /** System property: a release such as {@code 0.5}, capability numbers separated by commas, or {@code none}. */
    public static final String PROPERTY = "totemic.capabilities";

    /** For each release, the lowest number that it does not know. */
    private static final Map<String, Integer> FIRST_UNKNOWN =
            Map.of("0.1", 0, "0.2", 7, "0.3", 17, "0.4", 37, "0.5", 42, "0.6", 43);

    private ClaimedCapabilities() {}

    /**
     * The capabilities of a node that is being started.
     *
     * @throws IllegalArgumentException if the value of the property is invalid; the message names the property
     */
    static Capabilities ofThisNode() {
        final String claimed = System.getProperty(PROPERTY);
        try {
            return claimed == null ? Capabilities.OWN : parse(claimed);
        } catch (final IllegalArgumentException wrong) {
            throw new IllegalArgumentException("system property " + PROPERTY + ": " + wrong.getMessage(), wrong);
        }
    }

    /**
     * The capabilities that a value of the property stands for.
     *
     * @throws IllegalArgumentException if the value is invalid
     */
    public static Capabilities parse(final String claimed) {
        if (!claimed.contains(".")) {
            return Capabilities.parse(claimed);
        }
        final Integer firstUnknown = FIRST_UNKNOWN.get(claimed);
        if (firstUnknown == null) {
            throw new IllegalArgumentException("the release is '" + claimed + "', must be one of "
                    + String.join(", ", new TreeSet<>(FIRST_UNKNOWN.keySet())));
        }
        return Capabilities.OWN.and(new Capabilities((1L << firstUnknown) - 1));
    }
}
