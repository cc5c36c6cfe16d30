/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** A Spring Boot service with PostgreSQL, which uses a lock, a leader, a map, a queue, a schedule and a topic. */
package io.totemic.examples.spring;
