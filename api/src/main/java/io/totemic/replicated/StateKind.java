/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.group.GroupMember;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * How the states of one type are named. The map {@code stock} is the group {@code totemic.map/stock}.
 *
 * @param label names the type in routes and options
 * @param noun names the type in a sentence
 * @param prefix begins the name of each of its groups
 */
@InternalApi
public record StateKind(String label, String noun, String prefix) {

    /** The usual kind, which is called by this word everywhere. */
    public static StateKind of(final String noun) {
        return new StateKind(noun, noun, "totemic." + noun + "/");
    }

    /**
     * The one rule for names, on nodes and clients: any text that fits into the name of a group. That includes the
     * empty name, under which nodes may have stored a state.
     *
     * @return the group of the state with this name
     * @throws IllegalArgumentException if no state can have this name
     */
    public String checkedGroupOf(final String name) {
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(Objects.requireNonNull(name, "name"))) {
            throw new IllegalArgumentException("the name of the " + noun + " has half of a surrogate pair, which cannot"
                    + " be sent: cut names between code points");
        }
        final int bytesMax = GroupMember.GROUP_NAME_MAX_BYTES - prefix.length();
        if (name.getBytes(StandardCharsets.UTF_8).length > bytesMax) {
            throw new IllegalArgumentException(
                    "the name of the " + noun + " is too long: use at most " + bytesMax + " bytes of UTF-8");
        }
        return groupOf(name);
    }

    public String groupOf(final String name) {
        return prefix + name;
    }

    public String nameOf(final String group) {
        return group.substring(prefix.length());
    }
}
