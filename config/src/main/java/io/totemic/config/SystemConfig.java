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
 * @param clientLeaseMs the longest lease of a client that this node waits for; 0 if it is no keeper
 */
public record SystemConfig(String stateDir, boolean isKeeper, int clientLeaseMs) {

    /** The default of {@code totemic.client_lease}. */
    public static final int CLIENT_LEASE_MS = 5_000;

    public SystemConfig {
        Objects.requireNonNull(stateDir, "stateDir");
    }
}
