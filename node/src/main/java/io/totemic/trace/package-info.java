/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Traces of live nodes: what a node does on its ring, and what its group members receive, as lines of text in a file,
 * for the checkers of the simulator. Start at {@code TraceWriter}; {@code TraceLines} is the format. A node does not
 * need this package.
 */
package io.totemic.trace;
