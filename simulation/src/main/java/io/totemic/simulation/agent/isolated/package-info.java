/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Rewrites classes so that they call the seams. This package has a class loader of its own, with ASM and Byte Buddy's
 * agent, because an application may have other versions of these libraries.
 */
package io.totemic.simulation.agent.isolated;
