/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** A Spring Boot service with a leader, a map and locks. Copy {@code TotemicConfiguration} into your own. */
package io.totemic.examples.spring;
