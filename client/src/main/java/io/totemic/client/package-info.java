/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Locks, elections and maps for programs that are not nodes. Begin with {@link io.totemic.client.TotemicClient}. */
package io.totemic.client;
