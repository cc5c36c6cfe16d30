/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import java.util.HexFormat;

/**
 * The place of a command in the order of all commands. Places increase at every replica and across all partitions: the
 * place of a command that was answered as done is smaller than that of any command that was given after the answer.
 *
 * @param life number of the life of the state machine; a new life begins only when earlier state may have been lost
 * @param index grows by one with each command and each agreement. It skips ahead when all replicas have restarted, and
 *     when a later life begins
 */
public record Place(long life, long index) implements Comparable<Place> {

    /** Before all commands. */
    public static final Place NONE = new Place(0, 0);

    @Override
    public int compareTo(final Place other) {
        return life == other.life ? Long.compareUnsigned(index, other.index) : Long.compareUnsigned(life, other.life);
    }

    /** 32 hexadecimal digits that sort as places do: a fencing token for one column, such as {@code CHAR(32)}. */
    public String toSortableString() {
        return HexFormat.of().toHexDigits(life) + HexFormat.of().toHexDigits(index);
    }

    @Override
    public String toString() {
        return Long.toHexString(life) + "/" + Long.toUnsignedString(index);
    }
}
