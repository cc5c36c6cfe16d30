/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.replicated.Place;
import java.util.Optional;

/**
 * Who leads an election, as one node has just seen it. The leader may have changed by the time you read this.
 *
 * @param name that of the client, or of the node in the nodelist
 * @param token the fencing token of its term
 * @param value what it has published with {@link Election#publish}; empty if nothing has arrived yet
 */
public record Leader(String name, Place token, Optional<String> value) {

    /** The most characters that a leader can publish. */
    public static final int VALUE_LENGTH_MAX = 1_024;
}
