/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */

/** Holds only {@link io.totemic.replicated.core.NewLife}, whose name is part of the API. */
package io.totemic.replicated.core;
