/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */

/** What runs a lock on a node. Internal: start at {@link io.totemic.lock.engine.LockType}. */
package io.totemic.lock.engine;
