/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Scenarios in which a link or a disk half works, and the healthy nodes must go on and say what is wrong. */
package io.totemic.systemtests.sick;
