/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Brings the files of earlier releases into the formats that a node reads, before it opens them. */
package io.totemic.migration;
