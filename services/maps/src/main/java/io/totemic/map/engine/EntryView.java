/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

/** An entry as operators see it. An ephemeral entry has a node as its owner, and may have the name of a client. */
public record EntryView(
        String key,
        String value,
        int valueBytes,
        String revision,
        Long ttlSeconds,
        Long owner,
        boolean isCurrent,
        String client) {}
