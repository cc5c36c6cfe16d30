/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.broken.config;

/** Violates the permitted dependencies of config. */
public record LooksUp(io.totemic.broken.membership.LooksUp membership) {}
