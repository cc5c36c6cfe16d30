/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Which items of a list are wanted, and in which order.
 *
 * @param search what their names contain, in lower case
 */
record Selection(String search, boolean isBySize, boolean isAttentionFirst) {

    /** A page with figures of all items that were found. */
    record CountedPage<V>(List<V> items, String next, int total, long needingAttention) {}

    /** What a selection knows of an item. Its {@code position} is unique, and gives the usual order. */
    record Traits<V>(
            Function<V, String> position,
            Function<V, String> name,
            ToLongFunction<V> size,
            Predicate<V> needsAttention) {}

    private record Ranked<V>(String position, V item) {}

    /** Throws {@code IllegalArgumentException} for wrong parameters. */
    static Selection of(final Map<String, String> parameters) {
        return new Selection(
                parameters.getOrDefault("search", "").toLowerCase(Locale.ROOT),
                isOther(parameters, "order", "name", "size"),
                isOther(parameters, "attentionFirst", "false", "true"));
    }

    private static boolean isOther(
            final Map<String, String> parameters, final String name, final String usual, final String other) {
        final String given = parameters.getOrDefault(name, usual);
        if (!given.equals(usual) && !given.equals(other)) {
            throw new IllegalArgumentException(name + " is " + given + ", must be " + usual + " or " + other);
        }
        return given.equals(other);
    }

    <V> CountedPage<V> page(final Paging paging, final Stream<V> all, final Traits<V> traits) {
        final List<Ranked<V>> found = all.filter(
                        item -> traits.name.apply(item).toLowerCase(Locale.ROOT).contains(search))
                .map(item -> new Ranked<>(rankOf(item, traits) + traits.position.apply(item), item))
                .sorted(Comparator.comparing(Ranked::position))
                .toList();
        final Paging.PageView<V> page = paging.page(
                from -> found.stream().dropWhile(each -> each.position.compareTo(from) < 0),
                Ranked::position,
                Ranked::item);
        return new CountedPage<>(
                page.items(),
                page.next(),
                found.size(),
                found.stream().map(Ranked::item).filter(traits.needsAttention).count());
    }

    /** Sorts as text. */
    private <V> String rankOf(final V item, final Traits<V> traits) {
        final String urgency = !isAttentionFirst ? "" : traits.needsAttention.test(item) ? "0" : "1";
        return isBySize
                ? urgency + HexFormat.of().toHexDigits(Long.MAX_VALUE - traits.size.applyAsLong(item))
                : urgency;
    }
}
