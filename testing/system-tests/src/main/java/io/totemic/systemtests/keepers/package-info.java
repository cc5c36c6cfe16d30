/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Two Spring applications beside a keeper. */
package io.totemic.systemtests.keepers;
