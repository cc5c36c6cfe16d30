/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.util.Objects;

/**
 * Settings of the environment of the node.
 *
 * <p>Source: corosync.conf(5), system.
 *
 * @param stateDir directory of all that the node stores; empty if not set
 * @param isKeeper whether {@code totemic.keep} is {@code yes}
 */
public record SystemConfig(String stateDir, boolean isKeeper) {

    public SystemConfig {
        Objects.requireNonNull(stateDir, "stateDir");
    }

    /** For a node that is no keeper. */
    public SystemConfig(final String stateDir) {
        this(stateDir, false);
    }
}
