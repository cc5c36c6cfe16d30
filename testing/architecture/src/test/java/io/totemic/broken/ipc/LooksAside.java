/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.broken.ipc;

/** Violates the permitted dependencies of ipc, and uses native code outside its wrappers. */
public record LooksAside(io.totemic.broken.simulation.Anything other, com.sun.jna.Pointer pointer) {}
