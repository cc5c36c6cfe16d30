/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.annotation.InternalApi;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What each process holds outside of itself, and the operating system would take from it when it ends. */
@InternalApi
public final class Handles {

    private final UserCode code;
    private final Map<Owner, List<AutoCloseable>> byOwner = new LinkedHashMap<>();

    Handles(final UserCode code) {
        this.code = code;
    }

    /**
     * The running process holds this resource.
     *
     * @throws IllegalStateException if no process is running
     */
    public void add(final AutoCloseable resource) {
        if (code.owner() == null) {
            throw new IllegalStateException("closeWithProcess() is for code that runs on a node or client");
        }
        byOwner.computeIfAbsent(code.owner(), none -> new ArrayList<>()).add(resource);
    }
}
