/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */

/** The actors, files and backups of replicas. Internal: start at {@code ReplicaActor}. */
package io.totemic.replicated.engine;
