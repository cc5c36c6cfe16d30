/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.replicated.Place;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * The fencing token that a write carries.
 *
 * @param name stands for the lock from which the token comes, because only tokens of one lock can be compared
 * @param token {@link Place#NONE} if the map is to forget this fence
 * @param former null unless the caller has a prefix. It is never part of a command
 */
public record Fence(Bytes name, Place token, Former former) {
    private static final int NAME_BYTES_MAX = 1_024;

    /**
     * The name without the caller's prefix, under which release 0.6 may have stored this fence.
     *
     * @param isGiven whether the caller has written that name, so that 0.6 uses it for the same call
     */
    public record Former(Bytes name, boolean isGiven) {
        public String text() {
            return new String(name.content(), StandardCharsets.UTF_8);
        }
    }

    public Fence {
        if (name.length() == 0 || name.length() > NAME_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the name of a fence has " + name.length() + " bytes, must have 1 to " + NAME_BYTES_MAX);
        }
    }

    public Fence(final Bytes name, final Place token) {
        this(name, token, null);
    }

    /** For a call of the holder with this token. */
    public static Fence of(final String name, final Place token) {
        return removalOf(name).heldWith(token);
    }

    /** The same fence, for a call of the holder with this token. */
    public Fence heldWith(final Place ofHolder) {
        if (Objects.requireNonNull(ofHolder, "token").equals(Place.NONE)) {
            throw new IllegalArgumentException("the token of a fence must be that of a grant, and not Place.NONE");
        }
        return new Fence(name, ofHolder, former);
    }

    /** The same fence, with its {@link Former} name. */
    public Fence formerly(final String bare, final boolean isGiven) {
        return new Fence(name, token, new Former(bytesOf(bare), isGiven));
    }

    /** The fence under the name that a caller of release 0.6 gives it. Only for clusters that still have such nodes. */
    @MixedWith(Level.V0_6)
    public Fence asOfRelease06() {
        return new Fence(former != null && former.isGiven ? former.name : name, token);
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

    /** The name in the cluster. */
    public String text() {
        return new String(name.content(), StandardCharsets.UTF_8);
    }
}
