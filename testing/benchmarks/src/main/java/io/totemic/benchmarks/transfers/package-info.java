/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Transfers between accounts, as transactions of Totemic, ZooKeeper and etcd. Start at {@code CompareTransfersCommand}.
 * It runs a {@code BankCluster} for each system, whose {@code Teller} processes make the calls.
 */
package io.totemic.benchmarks.transfers;
