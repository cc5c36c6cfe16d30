/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */

/** Decides what a restart of the node would do. Reads no files itself. */
package io.totemic.daemon.node.core;
