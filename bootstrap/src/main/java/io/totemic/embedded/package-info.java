/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** A node for programs that have no actor system. Start at {@link io.totemic.embedded.EmbeddedNode}. */
package io.totemic.embedded;
