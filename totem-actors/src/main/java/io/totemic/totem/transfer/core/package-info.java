/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The pure cores of transfers. Source: {@code docs/decisions/0191-catching-up-leaves-the-ring.md}. */
package io.totemic.totem.transfer.core;
