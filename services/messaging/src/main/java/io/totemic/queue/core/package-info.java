/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The state of a work queue and its rules, without actors or clocks. */
package io.totemic.queue.core;
