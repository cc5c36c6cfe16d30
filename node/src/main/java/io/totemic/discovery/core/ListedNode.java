/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.discovery.core;

/** A node of the nodelist. */
public record ListedNode(String address, int votes) {}
