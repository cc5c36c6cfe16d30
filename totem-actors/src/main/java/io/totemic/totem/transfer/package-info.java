/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Carries large contents between two nodes, beside the ring. */
package io.totemic.totem.transfer;
