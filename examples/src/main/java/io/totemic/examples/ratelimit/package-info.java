/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** One limit for the requests of a client at all nodes together. Start at {@code RateLimit}. */
package io.totemic.examples.ratelimit;
