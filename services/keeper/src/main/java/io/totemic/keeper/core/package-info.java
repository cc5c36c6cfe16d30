/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Decides which states a keeper holds. */
package io.totemic.keeper.core;
