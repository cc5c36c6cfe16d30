/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.broken.quorum;

/** Violates the rule that services must not depend on each other. */
public record LooksAside(io.totemic.broken.cpg.LooksUp cpg) {}
