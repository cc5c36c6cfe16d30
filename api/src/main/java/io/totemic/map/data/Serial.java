/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import io.totemic.replicated.Place;
import java.nio.ByteBuffer;

/**
 * The number of a {@link Message} among those of its map. Unlike a counter, it grows even after a revert or a restore.
 *
 * @param place that of the write
 * @param index among the messages of that write
 */
public record Serial(Place place, int index) implements Comparable<Serial> {

    /** Less than the number of any message. */
    public static final Serial NONE = new Serial(Place.NONE, 0);

    /** The length that {@link #putInto} writes. */
    public static final int BYTES = 2 * Long.BYTES + Integer.BYTES;

    @Override
    public int compareTo(final Serial other) {
        final int order = place.compareTo(other.place);
        return order == 0 ? Integer.compare(index, other.index) : order;
    }

    public boolean isAfter(final Serial other) {
        return compareTo(other) > 0;
    }

    public ByteBuffer putInto(final ByteBuffer buffer) {
        return buffer.putLong(place.life()).putLong(place.index()).putInt(index);
    }

    public static Serial takeFrom(final ByteBuffer buffer) {
        return new Serial(new Place(buffer.getLong(), buffer.getLong()), buffer.getInt());
    }
}
