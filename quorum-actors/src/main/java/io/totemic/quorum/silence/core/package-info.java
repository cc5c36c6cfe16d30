/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The failure detector behind {@code totemic.silence}. Pure: no clock, I/O or threads. It knows nothing of leases, and
 * a mistake in it costs a change of the ring, never safety. Start at {@code FailureDetector}.
 */
package io.totemic.quorum.silence.core;
