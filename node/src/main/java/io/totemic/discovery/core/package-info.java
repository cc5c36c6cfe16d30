/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** What a node does about the nodes that DNS lists, as a pure function. */
package io.totemic.discovery.core;
