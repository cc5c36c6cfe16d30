/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The state of a replicated map as a pure function of its commands. Entry class: {@code MapState}. Keys and values are
 * bytes here, so that all replicas agree on them whatever classes they have. No clock, no I/O, no actors.
 */
package io.totemic.map.core;
