/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.replicated.Place;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * A lock as nodes and clients both have it.
 *
 * @param isHeld whether it is certainly held at this moment
 * @param lost completes when it will never be held again
 */
record Grant(Place token, BooleanSupplier isHeld, CompletionStage<?> lost, Runnable release) {}
