/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

/** How a node uses several links. Source: corosync.conf(5), totem.link_mode. */
public enum LinkMode {
    /** Frames take the best link that is up. */
    PASSIVE,
    /** Frames take all links that are up. */
    ACTIVE
}
