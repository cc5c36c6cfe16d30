/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** A work queue with a timer. */
package io.totemic.examples.mails;
