/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import io.totemic.replicated.Place;
import java.nio.charset.StandardCharsets;

/**
 * The fencing token that a write carries.
 *
 * @param name stands for the lock from which the token comes, because only tokens of one lock can be compared
 * @param token {@link Place#NONE} if the map is to forget this fence
 */
public record Fence(Bytes name, Place token) {
    private static final int NAME_BYTES_MAX = 1_024;

    public Fence {
        if (name.length() == 0 || name.length() > NAME_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the name of a fence has " + name.length() + " bytes, must have 1 to " + NAME_BYTES_MAX);
        }
    }

    /** For a call of the holder with this token. */
    public static Fence of(final String name, final Place token) {
        if (token.equals(Place.NONE)) {
            throw new IllegalArgumentException("the token of a fence must be that of a grant, and not Place.NONE");
        }
        return new Fence(bytesOf(name), token);
    }

    /** Has the map forget the fence of this name. */
    public static Fence removalOf(final String name) {
        return new Fence(bytesOf(name), Place.NONE);
    }

    private static Bytes bytesOf(final String name) {
        return Bytes.of(name.getBytes(StandardCharsets.UTF_8));
    }

    public boolean isRemoval() {
        return token.equals(Place.NONE);
    }

    /** The name as it was given. */
    public String text() {
        return new String(name.content(), StandardCharsets.UTF_8);
    }
}
