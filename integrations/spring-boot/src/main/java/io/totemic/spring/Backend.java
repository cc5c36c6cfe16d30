/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.async.Activities;
import io.totemic.client.Coordinator;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The node or the client behind the starter's other beans. They depend on it, so Spring closes them first. They do not
 * ask for a {@link Coordinator}, because the application may have a second one for another cluster.
 *
 * @param hasQueue tells whether a queue exists, without creating it
 */
record Backend(
        Coordinator coordinator,
        Supplier<NodeHealth> health,
        Supplier<JobClaims> claims,
        Activities activities,
        Predicate<String> hasQueue) {}
