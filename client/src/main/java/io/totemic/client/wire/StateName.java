/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.wire;

import io.totemic.annotation.InternalApi;
import io.totemic.replicated.StateKind;

/** A replicated state that clients call by its name. */
@InternalApi
public record StateName(StateKind kind, String name) {

    public String group() {
        return kind.groupOf(name);
    }

    /** How a keeper explains that there is no such state. Clients of version 1 compare this text, so it must stay. */
    public String absence() {
        return this + " does not exist, or was destroyed";
    }

    @Override
    public String toString() {
        return kind.noun() + " " + name;
    }
}
