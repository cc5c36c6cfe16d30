/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Watchers that keep copies of a map, and their check. The histories of clients and of an application share them. */
package io.totemic.simulation.copies;
