/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** A scenario in which the host of a daemon runs short of something. */
package io.totemic.systemtests.shortages;
