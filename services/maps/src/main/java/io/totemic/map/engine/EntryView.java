/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

/** An entry as operators see it. The owner is the node of an ephemeral entry. */
public record EntryView(
        String key, String value, int valueBytes, String revision, Long ttlSeconds, Long owner, boolean isCurrent) {}
