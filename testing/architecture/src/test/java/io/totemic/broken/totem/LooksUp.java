/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.broken.totem;

/** Violates the permitted dependencies of totem, and uses Aeron outside the link. */
public record LooksUp(io.totemic.broken.quorum.LooksAside quorum, io.aeron.Aeron aeron) {}
