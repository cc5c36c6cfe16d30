/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */

/** Reads cron expressions. Internal. */
package io.totemic.queue.cron;
