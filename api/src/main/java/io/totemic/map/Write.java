/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.replicated.Place;
import java.util.Objects;

/**
 * One of several changes that are made together or not at all, with a condition for the entry under its key.
 *
 * <pre>
 * map.write(List.of(
 *         Write.put("balance/ada", 70).ifVersion(ada.version()),
 *         Write.put("balance/ben", 80).ifVersion(ben.version())));
 * </pre>
 *
 * <p>All conditions are compared with the entries before the first change. So a write is refused if it changes a key
 * twice and relies on a condition for it, as this sample would if both accounts were the same.
 */
public final class Write<K, V> {

    private final K key;
    private final V value;
    private final Change.Action action;
    private final Condition condition;

    /** Null unless the caller has named one. */
    private final Lifetime lifetime;

    private Write(
            final K key,
            final V value,
            final Change.Action action,
            final Condition condition,
            final Lifetime lifetime) {
        this.key = Objects.requireNonNull(key, "key");
        this.value = value;
        this.action = action;
        this.condition = condition;
        this.lifetime = lifetime;
    }

    /**
     * Writes a value. With {@link #ifVersion} or {@link #ifPresent}, the entry keeps the fields that the class of the
     * value lacks, and also its lifetime, unless {@link #withLifetime} gives it another.
     */
    public static <K, V> Write<K, V> put(final K key, final V value) {
        return new Write<>(key, Objects.requireNonNull(value, "value"), Change.Action.PUT, Condition.ANY, null);
    }

    /** Removes an entry, if there is one. */
    public static <K, V> Write<K, V> remove(final K key) {
        return new Write<>(key, null, Change.Action.REMOVE, Condition.ANY, null);
    }

    /** Gives an entry a new lifetime, if there is one. Its value and version remain, and no watcher is notified. */
    public static <K, V> Write<K, V> touch(final K key, final Lifetime lifetime) {
        return new Write<>(key, null, Change.Action.TOUCH, Condition.ANY, Objects.requireNonNull(lifetime, "lifetime"));
    }

    /** Changes nothing: only its condition counts. */
    public static <K, V> Write<K, V> check(final K key) {
        return new Write<>(key, null, Change.Action.CHECK, Condition.ANY, null);
    }

    /** The same change, provided that there is no entry. */
    public Write<K, V> ifAbsent() {
        return provided(Condition.ABSENT);
    }

    /** The same change, provided that there is an entry. */
    public Write<K, V> ifPresent() {
        return condition.version() != null ? this : provided(Condition.PRESENT);
    }

    /** The same change, provided that nobody has written the entry since this version. */
    public Write<K, V> ifVersion(final Place version) {
        final Condition same = Condition.version(Objects.requireNonNull(version, "version"));
        return condition.equals(Condition.PRESENT) ? with(same, lifetime) : provided(same);
    }

    private Write<K, V> provided(final Condition wanted) {
        if (!condition.equals(Condition.ANY) && !condition.equals(wanted)) {
            throw new IllegalStateException(
                    "the change of key " + key + " has a condition already, and both can never hold: give it only one");
        }
        return with(wanted, lifetime);
    }

    /**
     * The same put, but an entry that exists expires when it would have, and stays with its node if it is ephemeral.
     * The lifetime of this change is then only for a new entry.
     *
     * @throws IllegalStateException if this change writes no value
     */
    public Write<K, V> keepingTtl() {
        if (value == null) {
            throw new IllegalStateException("only a put can keep a TTL, not " + this);
        }
        return new Write<>(key, value, Change.Action.PUT_KEEPING_LIFETIME, condition, lifetime);
    }

    /** The same change, with another lifetime of the entry. */
    public Write<K, V> withLifetime(final Lifetime newLifetime) {
        return with(condition, Objects.requireNonNull(newLifetime, "lifetime"));
    }

    private Write<K, V> with(final Condition newCondition, final Lifetime newLifetime) {
        return new Write<>(key, value, action, newCondition, newLifetime);
    }

    /** The key. */
    public K key() {
        return key;
    }

    V value() {
        return value;
    }

    Change.Action action() {
        final boolean keepsLifetime = action == Change.Action.PUT && lifetime == null && condition.needsEntry();
        return keepsLifetime ? Change.Action.PUT_KEEPING_LIFETIME : action;
    }

    Condition condition() {
        return condition;
    }

    Lifetime lifetime() {
        return lifetime == null ? Lifetime.FOREVER : lifetime;
    }

    @Override
    public String toString() {
        return action + " " + key + (value == null ? "" : " = " + value);
    }
}
