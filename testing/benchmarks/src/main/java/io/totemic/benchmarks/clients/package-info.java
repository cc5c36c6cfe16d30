/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Clients of three keepers beside clients of three servers of etcd. */
package io.totemic.benchmarks.clients;
