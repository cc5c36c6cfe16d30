/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The pure cores of messages to an office. */
package io.totemic.post.core;
