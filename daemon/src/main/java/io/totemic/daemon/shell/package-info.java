/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The commands with which scripts use locks and maps, as clients of a cluster. */
package io.totemic.daemon.shell;
