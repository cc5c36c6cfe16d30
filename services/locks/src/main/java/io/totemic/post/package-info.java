/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Messages to whichever node holds a singleton or a role. Start at {@code Recipients}. */
package io.totemic.post;
