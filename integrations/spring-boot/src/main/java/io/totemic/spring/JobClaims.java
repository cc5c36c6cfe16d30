/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.map.Entry;
import io.totemic.map.Write;
import io.totemic.replicated.Place;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/** The map in which {@link TotemicLockProvider} claims jobs, as a node or a client reaches it. */
sealed interface JobClaims permits NodeClaims, ClientClaims {
    String MAP = "shedlock";

    /** Tells an operator who has made a claim. */
    String owner();

    CompletionStage<Optional<Place>> write(Write<String, String> change);

    /** Does not wait for the answer, because the TTL and the sweep make up for a failure. */
    default void remove(final String job, final Place revision) {
        write(Write.<String, String>remove(job).ifVersion(revision));
    }

    boolean isServing();

    /** Whether the service is interrupted by more than a failover. */
    CompletionStage<Boolean> lacksQuorum();

    /** Shows the claims to the action, now or later, if one of this process may be left over. Called each second. */
    void sweep(BiConsumer<String, Entry<String>> action);

    void close();
}
