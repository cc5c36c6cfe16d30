/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.broken.lock.engine;

/** Violates the arrows. */
public record LooksUp(io.totemic.broken.totem.LooksUp forbidden) {}
