/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */

/** The blocking calls of an ordinary application, beside Hazelcast and ZooKeeper, on an idle host and on a busy one. */
package io.totemic.benchmarks.everyday;
