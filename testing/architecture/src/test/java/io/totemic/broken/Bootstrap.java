/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.broken;

/** Violates the permitted dependencies of the root package. */
public record Bootstrap(io.totemic.broken.management.SeesCore management) {}
