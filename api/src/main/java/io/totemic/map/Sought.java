/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.PayloadCodec;
import io.totemic.map.data.Bytes;
import io.totemic.payload.SerializedPayloads;
import java.util.Collection;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Keys or values of a caller, to be compared with stored ones. Each read gives another object, so {@code equals}
 * decides only where two reads are equal. Arrays, beans without {@code equals} and records that contain those are
 * compared by their encoded form. Used by one thread.
 */
final class Sought<T> {
    private final PayloadCodec<T> codec;
    private final Collection<?> objects;
    private final Predicate<Object> isEqual;
    private Set<Bytes> forms;

    Sought(final PayloadCodec<T> codec, final Collection<?> objects) {
        this(codec, objects, Objects.requireNonNull(objects, "collection")::contains);
    }

    private Sought(final PayloadCodec<T> codec, final Collection<?> objects, final Predicate<Object> isEqual) {
        this.codec = codec;
        this.objects = objects;
        this.isEqual = isEqual;
    }

    /** The caller's object decides: a {@code Date} takes a {@code Timestamp} of the same millisecond for equal. */
    static <T> Sought<T> one(final PayloadCodec<T> codec, final Object object) {
        return new Sought<>(codec, Collections.singletonList(object), read -> Objects.equals(object, read));
    }

    /** Whether these bytes are one of the objects. What this node cannot read is none of them. */
    boolean matches(final Bytes stored) {
        final T read;
        try {
            read = EntryCodec.decode(codec, stored);
        } catch (final RuntimeException unreadable) {
            return false;
        }
        return matches(stored, read);
    }

    /** The same for bytes that have been decoded. */
    boolean matches(final Bytes stored, final T read) {
        if (isEqual.test(read)) {
            return true;
        }
        if (Objects.equals(read, EntryCodec.decode(codec, stored))) {
            return false;
        }
        if (forms == null) {
            forms = objects.stream().flatMap(each -> formOf(each).stream()).collect(Collectors.toSet());
        }
        return forms.contains(stored) || formOf(read).filter(forms::contains).isPresent();
    }

    /** Empty for an object that cannot be in the map. */
    @SuppressWarnings("unchecked") // the codec refuses an object of another type
    Optional<Bytes> formOf(final Object object) {
        if (codec instanceof SerializedPayloads<T> own) {
            try {
                // In a key, the order of sets and maps does not count.
                return Optional.of(Bytes.of(own.encodeKey((T) object)));
            } catch (final RuntimeException noKey) {
                return plainFormOf((T) object);
            }
        }
        return plainFormOf((T) object);
    }

    private Optional<Bytes> plainFormOf(final T object) {
        try {
            return Optional.of(EntryCodec.encode(codec, object));
        } catch (final RuntimeException neverStored) {
            return Optional.empty();
        }
    }
}
