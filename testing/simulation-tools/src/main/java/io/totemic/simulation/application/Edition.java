/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * The class of an account in one release of the application. Each field is a counter.
 *
 * @param make builds an account from the values of its fields
 * @param counters takes one apart
 */
record Edition<A>(
        Class<A> type,
        Function<ToLongFunction<Edition.Field>, A> make,
        Function<A, Map<Edition.Field, Long>> counters) {

    enum Field {
        VISITS,
        ORDERS,
        STARS,
        USES_OF_CARD,
        POINTS_OF_CARD
    }

    record PlainCard(long uses) {}

    record BonusCard(long uses, long points) {}

    record First(long visits, PlainCard card) {}

    record Second(long visits, long orders, BonusCard card) {}

    @JsonIgnoreProperties("orders")
    record Third(long visits, BonusCard card, long stars) {}

    record Whole(long visits, long orders, BonusCard card, long stars) {}

    static final Edition<First> FIRST = new Edition<>(
            First.class,
            of -> new First(of.applyAsLong(Field.VISITS), new PlainCard(of.applyAsLong(Field.USES_OF_CARD))),
            account -> Map.of(Field.VISITS, account.visits, Field.USES_OF_CARD, account.card.uses));

    /** Adds a field, and a nested one. */
    static final Edition<Second> SECOND = new Edition<>(
            Second.class,
            of -> new Second(of.applyAsLong(Field.VISITS), of.applyAsLong(Field.ORDERS), cardOf(of)),
            account -> counters(account.visits, account.card, Field.ORDERS, account.orders));

    /** Drops a field on purpose, and adds another. */
    static final Edition<Third> THIRD = new Edition<>(
            Third.class,
            of -> new Third(of.applyAsLong(Field.VISITS), cardOf(of), of.applyAsLong(Field.STARS)),
            account -> counters(account.visits, account.card, Field.STARS, account.stars));

    static final List<Edition<?>> ALL = List.of(FIRST, SECOND, THIRD);

    private static BonusCard cardOf(final ToLongFunction<Field> of) {
        return new BonusCard(of.applyAsLong(Field.USES_OF_CARD), of.applyAsLong(Field.POINTS_OF_CARD));
    }

    private static Map<Field, Long> counters(
            final long visits, final BonusCard card, final Field own, final long value) {
        return Map.of(
                Field.VISITS, visits, Field.USES_OF_CARD, card.uses, Field.POINTS_OF_CARD, card.points, own, value);
    }

    /** All counters of an account, as a reader sees them that has the fields of every edition. */
    static Map<Field, Long> countersOf(final Whole account) {
        return Map.of(
                Field.VISITS, account.visits,
                Field.ORDERS, account.orders,
                Field.STARS, account.stars,
                Field.USES_OF_CARD, account.card.uses,
                Field.POINTS_OF_CARD, account.card.points);
    }

    A blank() {
        return make.apply(any -> 0);
    }

    List<Field> fields() {
        return counters.apply(blank()).keySet().stream().sorted().toList();
    }

    A increase(final A account, final Field field) {
        final Map<Field, Long> before = counters.apply(account);
        return make.apply(each -> before.get(each) + (each == field ? 1 : 0));
    }

    @Override
    public String toString() {
        return type.getSimpleName();
    }
}
