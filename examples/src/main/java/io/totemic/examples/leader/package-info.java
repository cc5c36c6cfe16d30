/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** One node leads, and another follows when it is lost. Start at {@code LeaderNode}. */
package io.totemic.examples.leader;
