/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.data;

import io.totemic.replicated.Place;

/** One claim of one job. */
public record JobClaim(String id, Place token) {}
