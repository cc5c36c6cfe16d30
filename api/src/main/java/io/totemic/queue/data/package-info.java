/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */

/** The plain values that the facade of a queue, its core and the client protocol share. Internal. */
package io.totemic.queue.data;
