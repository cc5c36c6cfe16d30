/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.broken.replicated.engine;

/** Violates the arrows. */
public record LooksUp(io.totemic.broken.map.engine.LooksUp forbidden) {}
