/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Durable work queues and timers. Begin with {@link io.totemic.queue.WorkQueue}. */
package io.totemic.queue;
