/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Threads for a host on which none may be had for a while. Internal. */
package io.totemic.threads;
