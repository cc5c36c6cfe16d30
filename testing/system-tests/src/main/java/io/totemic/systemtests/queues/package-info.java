/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** A work queue and a timer on real processes that are killed, are cut off, and lose their power. */
package io.totemic.systemtests.queues;
