/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cfg.core;

/** How far a request to shut the node down depends on other clients, with the numbers of corosync/cfg.h. */
public enum ShutdownKind {
    /** Shut down if no client is against it. */
    REQUEST(0),
    /** Ask the other clients, but shut down whatever they answer. */
    REGARDLESS(1),
    /** Shut down at once. */
    IMMEDIATE(2);

    private final int number;

    ShutdownKind(final int number) {
        this.number = number;
    }

    /** The kind with this number; null if there is none. */
    public static ShutdownKind of(final int number) {
        return switch (number) {
            case 0 -> REQUEST;
            case 1 -> REGARDLESS;
            case 2 -> IMMEDIATE;
            default -> null;
        };
    }

    /** Corosync's number. */
    public int number() {
        return number;
    }
}
