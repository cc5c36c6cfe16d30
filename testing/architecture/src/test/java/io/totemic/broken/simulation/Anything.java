/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.broken.simulation;

/** A class that management must not use. */
public record Anything() {}
