/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Runs the real votequorum in {@code corosync-vqsim}, and compares Totemic's vote count with it. Start at
 * {@code VqsimCommand}. {@code testing/benchmarks/vqsim/README.md} describes the program.
 */
package io.totemic.benchmarks.vqsim;
