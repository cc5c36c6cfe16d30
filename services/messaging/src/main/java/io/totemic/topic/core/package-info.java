/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The state of a topic, and what commands do with it. */
package io.totemic.topic.core;
