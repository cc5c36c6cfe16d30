/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * When a supervised command or actor runs: restarts, health and quorum.
 *
 * <p>Entry class: {@link io.totemic.supervision.core.Supervision}. Times are nanoseconds of one monotonic clock
 * that starts near zero.
 */
package io.totemic.supervision.core;
