/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Which page of a sorted list is wanted. A cursor names the position of the next item, so items that come and go do
 * not shift the pages. To fit in a URI it has only the start of a long position, and how many items to skip there.
 */
record Paging(String from, int skipped, int limit) {

    private static final int LIMIT_DEFAULT = 100;
    private static final int LIMIT_MAX = 1000;
    private static final int POSITION_MAX_CHARACTERS = 400;

    /** {@code next} is the cursor of the next page; null on the last. */
    record PageView<V>(List<V> items, String next) {}

    /** Throws {@code IllegalArgumentException} for wrong parameters. */
    static Paging of(final Map<String, String> parameters) {
        final String given = parameters.getOrDefault("limit", String.valueOf(LIMIT_DEFAULT));
        final int limit = given.matches("[0-9]{1,9}") ? Integer.parseInt(given) : 0;
        if (limit < 1 || limit > LIMIT_MAX) {
            throw new IllegalArgumentException("limit is " + given + ", must be 1.." + LIMIT_MAX);
        }
        if (parameters.getOrDefault("cursor", "").isEmpty()) {
            return new Paging("", 0, limit);
        }
        try {
            final ByteBuffer cursor = ByteBuffer.wrap(Base64.getUrlDecoder().decode(parameters.get("cursor")));
            final int skipped = Objects.checkIndex(cursor.getInt(), Integer.MAX_VALUE);
            return new Paging(cursor.asCharBuffer().toString(), skipped, limit);
        } catch (final IllegalArgumentException | BufferUnderflowException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("cursor must be the field next of a page", e);
        }
    }

    /** {@code items} gives those at or after a position. */
    <T, V> PageView<V> page(
            final Function<String, Stream<T>> items, final Function<T, String> position, final Function<T, V> view) {
        final List<T> found = items.apply(from).skip(skipped).limit(limit + 1L).toList();
        final List<V> shown = found.stream().limit(limit).map(view).toList();
        if (found.size() <= limit) {
            return new PageView<>(shown, null);
        }
        final String next = position.apply(found.get(limit));
        final String start = next.substring(0, Math.min(next.length(), POSITION_MAX_CHARACTERS));
        final ByteBuffer cursor = ByteBuffer.allocate(Integer.BYTES + start.length() * Character.BYTES);
        cursor.putInt((int) items.apply(start)
                .map(position)
                .takeWhile(each -> !each.equals(next))
                .count());
        cursor.asCharBuffer().put(start);
        return new PageView<>(shown, Base64.getUrlEncoder().withoutPadding().encodeToString(cursor.array()));
    }
}
