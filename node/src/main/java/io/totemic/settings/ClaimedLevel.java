/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.settings;

import io.totemic.protocol.Level;
import java.util.Optional;

/**
 * The level that a node announces: that of its build, unless a system property holds it at the previous release. Its
 * rings then store nothing that this release cannot read, so the way back stays open.
 */
public final class ClaimedLevel {

    /** The system property. It has the name under which the previous release knows it. */
    public static final String PROPERTY = "totemic.capabilities";

    private ClaimedLevel() {}

    /**
     * The level of a node that is being started.
     *
     * @throws IllegalArgumentException if the value of the property is invalid; the message has the remedy
     */
    static Level ofThisNode() {
        return of(System.getProperty(PROPERTY, Level.CURRENT.toString()));
    }

    /** Why the rings of a node with this level lack what is new in its build; empty if they need not. */
    public static Optional<String> noticeOf(final Level claimed) {
        return claimed == Level.CURRENT
                ? Optional.empty()
                : Optional.of("This node holds its ring at level " + claimed + ", because of -D" + PROPERTY
                        + ". Restart it without that option to use what is new in " + Level.CURRENT);
    }

    static Level of(final String claimed) {
        try {
            return Level.parse(claimed);
        } catch (final IllegalArgumentException wrong) {
            throw new IllegalArgumentException(
                    "system property " + PROPERTY + ": " + wrong.getMessage() + ". Remove the option, or set it to "
                            + Level.OLDEST + " to keep the way back open. If older nodes still run, upgrade them to "
                            + Level.OLDEST + " first",
                    wrong);
        }
    }
}
