/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Fuzzing of all decoders of external input. {@code FuzzTargets} lists them, {@code BoundedRun} enforces their bounds,
 * and {@code Fuzz} is the command for long runs. Nothing depends on this package.
 */
package io.totemic.fuzz;
