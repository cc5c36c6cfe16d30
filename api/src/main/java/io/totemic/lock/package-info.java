/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Locks and leader elections of a cluster. Start at {@link io.totemic.lock.Locks}. */
package io.totemic.lock;
