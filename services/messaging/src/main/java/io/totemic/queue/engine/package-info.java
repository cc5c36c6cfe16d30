/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */

/** What runs a queue on a node. Internal: start at {@link io.totemic.queue.engine.QueueType}. */
package io.totemic.queue.engine;
