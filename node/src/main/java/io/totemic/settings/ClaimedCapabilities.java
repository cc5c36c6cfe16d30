/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.settings;

import io.totemic.protocol.Capabilities;

/**
 * The capabilities that a node announces: those of its build, unless a system property overrides them. With fewer, a
 * new build behaves like an older one; with numbers that are not assigned yet, an upgrade to a later build can be
 * tested.
 */
public final class ClaimedCapabilities {

    /** System property: capability numbers separated by commas, or {@code none}. */
    public static final String PROPERTY = "totemic.capabilities";

    private ClaimedCapabilities() {}

    /**
     * The capabilities of a node that is being started.
     *
     * @throws IllegalArgumentException if the value of the property is invalid; the message names the property
     */
    static Capabilities ofThisNode() {
        final String claimed = System.getProperty(PROPERTY);
        try {
            return claimed == null ? Capabilities.OWN : Capabilities.parse(claimed);
        } catch (final IllegalArgumentException wrong) {
            throw new IllegalArgumentException("system property " + PROPERTY + ": " + wrong.getMessage(), wrong);
        }
    }
}
