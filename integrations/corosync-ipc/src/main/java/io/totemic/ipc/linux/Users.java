/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import java.util.Optional;
import org.agrona.concurrent.UnsafeBuffer;

/** Looks up the ids of users and groups. */
public final class Users {

    private static final int NUMBER_OFFSET = 2 * Long.BYTES;

    private Users() {}

    /** The user that this process runs as. */
    public static int own() {
        return LibC.geteuid();
    }

    /**
     * Replaces the name of a user or group at the end of a key by its id. The part before it says which of the two it
     * is. Empty if there is no such user or group.
     */
    public static Optional<String> withNumber(final String key) {
        final int dot = key.lastIndexOf('.');
        final String name = key.substring(dot + 1);
        if (name.chars().allMatch(Character::isDigit)) {
            return Optional.of(key);
        }
        final boolean isGroup = key.substring(0, dot).endsWith("gid");
        // Both structures begin with two pointers, followed by the id.
        final long found = isGroup ? LibC.getgrnam(name) : LibC.getpwnam(name);
        return found == 0
                ? Optional.empty()
                : Optional.of(key.substring(0, dot + 1)
                        + Integer.toUnsignedString(
                                new UnsafeBuffer(found, NUMBER_OFFSET + Integer.BYTES).getInt(NUMBER_OFFSET)));
    }
}
