/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** A request that arrives several times, at any nodes, is executed once. Start at {@code IdempotentRequests}. */
package io.totemic.examples.idempotency;
