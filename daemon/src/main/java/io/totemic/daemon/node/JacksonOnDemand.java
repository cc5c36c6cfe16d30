/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import java.io.NotSerializableException;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.serialization.SerializerWithStringManifest;
import org.apache.pekko.serialization.jackson.JacksonCborSerializer;
import org.apache.pekko.serialization.jackson.JacksonJsonSerializer;

/**
 * A Jackson serializer that is created when it is first used. At the start of an actor system, Pekko creates all
 * configured serializers, which takes a tenth of a node's start, and the daemon binds none of its own types to them.
 * Configured in {@code totemic-daemon.conf}.
 *
 * <p>Unsuitable for types that are bound to it: Jackson's serializers accept a type only if it is bound to one of their
 * own classes, or matches {@code allowed-class-prefix}.
 *
 * <p>Called by any thread.
 */
public final class JacksonOnDemand extends SerializerWithStringManifest {

    private static final String CBOR = "jackson-cbor";

    private final ExtendedActorSystem system;
    private final String name;
    private final int identifier;
    private SerializerWithStringManifest made;

    /** Called by Pekko with the name of the serializer in the configuration. */
    public JacksonOnDemand(final ExtendedActorSystem system, final String name) {
        this.system = system;
        this.name = name;
        identifier = system.settings().config().getInt("pekko.actor.serialization-identifiers." + name);
    }

    private synchronized SerializerWithStringManifest serializer() {
        if (made == null) {
            made = name.equals(CBOR)
                    ? new JacksonCborSerializer(system, name)
                    : new JacksonJsonSerializer(system, name);
        }
        return made;
    }

    @Override
    public int identifier() {
        return identifier;
    }

    @Override
    public String manifest(final Object message) {
        return serializer().manifest(message);
    }

    @Override
    public byte[] toBinary(final Object message) {
        return serializer().toBinary(message);
    }

    @Override
    public Object fromBinary(final byte[] bytes, final String manifest) throws NotSerializableException {
        return serializer().fromBinary(bytes, manifest);
    }
}
