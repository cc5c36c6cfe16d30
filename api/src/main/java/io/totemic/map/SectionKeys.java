/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.UnreadableMessageException;
import io.totemic.UnsendableMessageException;
import io.totemic.map.data.Bytes;
import io.totemic.payload.PlainPayloads;
import java.lang.invoke.MethodType;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/**
 * The keys of one map of a {@link SharedStore}. The key 17 of the map "orders" is stored as the string "orders/17".
 *
 * @param prefix such as "orders/"
 */
record SectionKeys<K>(String prefix, Class<K> type) implements PayloadCodec<K> {
    private static final PayloadCodec<String> STRINGS = PlainPayloads.codecOf(PayloadType.of(String.class));

    private static final Map<Class<?>, Function<String, ?>> PARSERS = Map.of(
            String.class, text -> text,
            Long.class, Long::valueOf,
            Integer.class, Integer::valueOf,
            UUID.class, UUID::fromString);

    @SuppressWarnings("unchecked") // the class of a primitive type has the type argument of its wrapper
    static <K> SectionKeys<K> of(final String name, final Class<K> keys) {
        final Class<K> type = (Class<K>) MethodType.methodType(keys).wrap().returnType();
        if (name.isEmpty() || name.contains("/")) {
            throw new IllegalArgumentException(
                    "the name of a map in a store is \"" + name + "\", must not be empty or have a slash");
        }
        if (!PARSERS.containsKey(type)) {
            throw new IllegalArgumentException("a map in a store cannot have keys of " + type + ": use String, Long,"
                    + " Integer or UUID, and join the parts of a compound key to a string");
        }
        return new SectionKeys<>(name + "/", type);
    }

    /** The key in the map of the whole store. */
    String inStore(final K key) {
        if (!type.isInstance(key)) {
            throw new UnsendableMessageException(
                    "the key is no " + type.getSimpleName() + ", as those of the map", null);
        }
        return prefix + key;
    }

    /** What the bytes of all keys begin with. */
    Bytes bytesOfPrefix() {
        return Bytes.of(STRINGS.encode(prefix));
    }

    @Override
    public byte[] encode(final K key) {
        return STRINGS.encode(inStore(key));
    }

    @Override
    public K decode(final byte[] payload) {
        return fromStore(STRINGS.decode(payload));
    }

    K fromStore(final String stored) {
        try {
            return type.cast(PARSERS.get(type).apply(stored.substring(prefix.length())));
        } catch (final IllegalArgumentException e) {
            throw new UnreadableMessageException("the key " + stored + " is no " + type.getSimpleName(), e);
        }
    }
}
