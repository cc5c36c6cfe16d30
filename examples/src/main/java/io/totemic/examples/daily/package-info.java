/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** A job that one node of the cluster runs once a day. Start at {@code DailyJob}. */
package io.totemic.examples.daily;
