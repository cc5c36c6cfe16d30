/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.wire;

import io.totemic.annotation.InternalApi;

/** A replicated state that clients call by its name. */
@InternalApi
public record StateName(Kind kind, String name) {
    private static final int GROUP_BYTES_MAX = 128;

    public enum Kind {
        MAP("map"),
        QUEUE("queue"),
        TOPIC("topic");

        private final String noun;

        Kind(final String noun) {
            this.noun = noun;
        }

        public String noun() {
            return noun;
        }

        public StateName named(final String name) {
            return new StateName(this, name);
        }

        /** Throws {@code IllegalArgumentException} if no such state can have this name. */
        public void check(final String name) {
            Limits.checkName("a " + noun, name, GROUP_BYTES_MAX - prefix().length());
        }

        private String prefix() {
            return "totemic." + noun + "/";
        }
    }

    public String group() {
        return kind.prefix() + name;
    }

    /** How a keeper explains that there is no such state. Clients know that refusal from others by this text. */
    public String absence() {
        return this + " does not exist, or was destroyed";
    }

    @Override
    public String toString() {
        return kind.noun + " " + name;
    }
}
