/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */

/** A whole replicated type in one folder. Start at {@link io.totemic.counter.CounterType}. */
package io.totemic.counter;
