/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.broken.cpg;

/** Violates the permitted dependencies of cpg, and closes a cycle with the packages below. */
public record LooksUp(io.totemic.broken.Bootstrap bootstrap, io.totemic.broken.protocol.LooksUp protocol) {}
