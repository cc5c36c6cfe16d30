/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Scenarios on clusters of real processes. Each is a command of {@code totemic bench}, and a test of this module. Start
 * at {@code PauseScenario} for a short one, and at {@code SystemTests} for the list.
 */
package io.totemic.systemtests;
