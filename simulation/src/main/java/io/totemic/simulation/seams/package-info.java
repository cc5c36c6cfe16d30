/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The one class that rewritten code calls. The JDK calls it too, so it may use nothing but the JDK. */
package io.totemic.simulation.seams;
