/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The history of a whole application, which checks the guarantees that hold between the services. Start at
 * {@code ApplicationRun}. To extend it, add a {@code Workload} to {@code Application}, or an {@code Episode} to
 * {@code Episodes}. Must not depend on the package of the other histories, which runs this one.
 */
package io.totemic.simulation.application;
