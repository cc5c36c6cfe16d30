/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.spring;

/** The order of one piece. The customer chooses the id, so that a repeated request buys nothing more. */
public record Order(String id, String item, long cents) {}
