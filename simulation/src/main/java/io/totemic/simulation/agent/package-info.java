/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Loads the Java agent of the test kit. Source: {@code docs/decisions/0152-the-kit-runs-ordinary-code.md}.
 */
package io.totemic.simulation.agent;
