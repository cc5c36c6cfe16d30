/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.UnreadableMessageException;
import io.totemic.UnsendableMessageException;
import io.totemic.annotation.InternalApi;
import io.totemic.log.NodeLoggers;
import java.io.IOException;
import java.io.NotSerializableException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.DisabledJavaSerializer;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProvider;
import org.slf4j.Logger;

/**
 * Encodes messages of one type with the serializer that Pekko is configured to use for them, or as CBOR by Jackson if
 * there is none.
 *
 * <pre>
 * CBOR        u8 = 1, then the message as Jackson writes it
 * serialized  u8 = 2, identifier of the serializer i32, length of the manifest u16, manifest, output of the serializer
 * </pre>
 *
 * <p>Big-endian. A receiver decodes both forms, whichever it would use itself. A message is decoded again before
 * it is sent, and refused if it does not come back as it was. Called by any thread.
 */
@InternalApi
public final class SerializedPayloads<T> implements PayloadCodec<T> {

    private static final byte CBOR = 1;
    private static final byte SERIALIZED = 2;
    private static final byte[] EMPTY_OBJECT = {CBOR, (byte) 0xA0};
    private static final String BINDING = "jackson-cbor";

    private static final String REMEDY = ". Declare the exact type, with its type arguments (PayloadType); make a"
            + " common supertype a sealed interface, or give it @JsonTypeInfo; or use a PayloadCodec";

    private static final Logger CPG = NodeLoggers.get("totemic.CPG");

    private final JavaType type;
    private final Serialization serialization;
    private final Mappers mappers;
    private final ObjectReader reader;
    private final ObjectWriter writer;
    private final byte[] actorPaths;

    /** For a class without a serializer, Pekko would search its bindings and throw at each message. */
    private final Map<Class<?>, Optional<Serializer>> serializers = new ConcurrentHashMap<>();

    public SerializedPayloads(final ActorSystem<?> system, final PayloadType<T> named) {
        serialization = SerializationExtension.get(system);
        mappers = Mappers.of(JacksonObjectMapperProvider.get(Adapter.toClassic(system))
                .getOrCreate(BINDING, Optional.empty())
                .copy()
                .registerModule(new SimpleModule("totemic")
                        .addSerializer(ActorRef.class, new Refused<>())
                        .addSerializer(org.apache.pekko.actor.ActorRef.class, new Refused<>())));
        type = mappers.values().constructType(named.type());
        reader = mappers.values().readerFor(type);
        writer = mappers.values().writerFor(type);
        actorPaths = ("pekko://" + system.name() + "/").getBytes(StandardCharsets.UTF_8);
    }

    /** An actor reference is meaningless outside its actor system. */
    private static final class Refused<A> extends JsonSerializer<A> {
        @Override
        public void serialize(final A value, final JsonGenerator generator, final SerializerProvider provider)
                throws IOException {
            throw InvalidDefinitionException.from(
                    generator, "it contains an ActorRef, which is meaningless on another node", (JavaType) null);
        }
    }

    @Override
    public byte[] encode(final T message) {
        return checked(message, write(writer, message));
    }

    /** Like {@link #encode}, with equal bytes for equal keys. */
    public byte[] encodeKey(final T key) {
        return checked(
                key, write(key instanceof String ? writer : mappers.keys().writerFor(type), key));
    }

    /** The other bytes under which a map may have the key with these bytes, because the plain mapper has written it. */
    public Optional<byte[]> formerKey(final T key, final byte[] bytes) {
        if (bytes[0] != CBOR) {
            return Optional.empty();
        }
        try {
            final byte[] former = encodeCbor(mappers.plain().writerFor(type), key);
            // Of a sealed type, only what the type itself declares was written. If that is nothing, all keys were one.
            final boolean isAmbiguous = type.isAbstract() && Arrays.equals(former, EMPTY_OBJECT);
            return isAmbiguous || Arrays.equals(former, bytes) || isCanonical(former)
                    ? Optional.empty()
                    : Optional.of(former);
        } catch (final UnsendableMessageException neverStored) {
            return Optional.empty();
        }
    }

    /** Whether these are the bytes of some key, which is then another one. */
    private boolean isCanonical(final byte[] bytes) {
        try {
            return Arrays.equals(bytes, write(mappers.keys().writerFor(type), decode(bytes)));
        } catch (final RuntimeException noKey) {
            return false;
        }
    }

    /** The codec for what cannot be refused any more, such as the state of a replica: a loss is logged, once. */
    public static <T> PayloadCodec<T> tolerant(final PayloadCodec<T> codec) {
        if (!(codec instanceof SerializedPayloads<T> own)) {
            return codec;
        }
        final AtomicBoolean isLogged = new AtomicBoolean();
        return new PayloadCodec<>() {
            @Override
            public byte[] encode(final T message) {
                final byte[] payload = own.write(own.writer, message);
                if (!isLogged.get()) {
                    own.lossOf(message, payload)
                            .filter(loss -> !isLogged.getAndSet(true))
                            .ifPresent(loss -> CPG.error("Replicas may differ, because {}", loss));
                }
                return payload;
            }

            @Override
            public T decode(final byte[] payload) {
                return own.decode(payload);
            }
        };
    }

    private byte[] checked(final T message, final byte[] payload) {
        lossOf(message, payload).ifPresent(loss -> {
            throw new UnsendableMessageException(loss, null);
        });
        return payload;
    }

    private Optional<String> lossOf(final T message, final byte[] payload) {
        if (payload[0] == SERIALIZED
                && (message instanceof Number || message instanceof byte[] || isPlainText(message))) {
            return Optional.empty();
        }
        Optional<String> difference;
        try {
            final T read = decode(payload);
            // What a serializer of the application makes of the fields is its own affair.
            difference = payload[0] == SERIALIZED && message.equals(read)
                    ? Optional.empty()
                    : Likeness.difference(message, read);
        } catch (final UnreadableMessageException e) {
            difference = e.getMessage().lines().findFirst();
        }
        return difference.map(found -> message instanceof String
                ? "the string has half of a surrogate pair, which cannot be sent"
                : message.getClass().getName() + " would not be read as it was written: " + found + REMEDY);
    }

    /** UTF-8 loses only halves of surrogate pairs. */
    private static boolean isPlainText(final Object message) {
        if (!(message instanceof String text)) {
            return false;
        }
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private byte[] write(final ObjectWriter by, final T message) {
        final Serializer serializer = serializers
                .computeIfAbsent(message.getClass(), same -> Optional.ofNullable(serializerOf(message)))
                .orElse(null);
        return serializer == null ? encodeCbor(by, message) : encodeBy(serializer, message);
    }

    /**
     * The serializer that Pekko is configured to use. Null if there is none, or only Java serialization, which is not
     * safe to read.
     */
    private Serializer serializerOf(final T message) {
        try {
            final Serializer serializer = serialization.serializerFor(message.getClass());
            return serializer instanceof DisabledJavaSerializer ? null : serializer;
        } catch (final NotSerializableException unbound) {
            return null;
        }
    }

    private byte[] encodeCbor(final ObjectWriter by, final T message) {
        try {
            final byte[] cbor = by.writeValueAsBytes(message);
            final byte[] payload = new byte[1 + cbor.length];
            payload[0] = CBOR;
            System.arraycopy(cbor, 0, payload, 1, cbor.length);
            return payload;
        } catch (final JsonProcessingException e) {
            throw new UnsendableMessageException(
                    message.getClass().getName() + " cannot be sent: " + e.getOriginalMessage(), e);
        } catch (final IllegalArgumentException e) {
            throw new UnsendableMessageException(
                    message.getClass().getName() + " cannot be sent: " + e.getMessage(), e);
        }
    }

    private byte[] encodeBy(final Serializer serializer, final T message) {
        final byte[] manifest = Serializers.manifestFor(serializer, message).getBytes(StandardCharsets.UTF_8);
        final byte[] content;
        try {
            content = serializer.toBinary(message);
        } catch (final RuntimeException e) {
            throw new UnsendableMessageException(
                    message.getClass().getName() + " cannot be sent: " + e.getMessage(), e);
        }
        if (!(message instanceof String || message instanceof byte[]) && contains(content, actorPaths)) {
            throw new UnsendableMessageException(
                    message.getClass().getName()
                            + " cannot be sent: it contains an ActorRef, which is meaningless on another node",
                    null);
        }
        return ByteBuffer.allocate(1 + Integer.BYTES + Short.BYTES + manifest.length + content.length)
                .put(SERIALIZED)
                .putInt(serializer.identifier())
                .putShort((short) manifest.length)
                .put(manifest)
                .put(content)
                .array();
    }

    private static boolean contains(final byte[] bytes, final byte[] wanted) {
        for (int at = 0; at <= bytes.length - wanted.length; at++) {
            if (bytes[at] == wanted[0] && Arrays.equals(bytes, at, at + wanted.length, wanted, 0, wanted.length)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public T decode(final byte[] payload) {
        final ByteBuffer buffer = ByteBuffer.wrap(payload);
        try {
            final byte kind = buffer.get();
            return switch (kind) {
                case CBOR -> reader.readValue(payload, 1, payload.length - 1);
                case SERIALIZED -> decodeSerialized(buffer);
                default -> throw new UnreadableMessageException("it begins with " + kind + ", must be 1 or 2", null);
            };
        } catch (final IOException | BufferUnderflowException | IllegalArgumentException e) {
            throw new UnreadableMessageException(
                    "it is not a message of type " + type.toCanonical() + ": " + e.getMessage(), e);
        }
    }

    @SuppressWarnings("unchecked") // the class is checked; type arguments are up to the serializer
    private T decodeSerialized(final ByteBuffer buffer) throws IOException {
        final int serializer = buffer.getInt();
        final byte[] manifest = new byte[Short.toUnsignedInt(buffer.getShort())];
        buffer.get(manifest);
        final byte[] content = new byte[buffer.remaining()];
        buffer.get(content);
        final Object message;
        try {
            message = serialization
                    .deserialize(content, serializer, new String(manifest, StandardCharsets.UTF_8))
                    .get();
        } catch (final RuntimeException e) {
            throw new IOException(e.getMessage(), e);
        }
        if (!type.getRawClass().isInstance(message)) {
            throw new IOException("it is a " + message.getClass().getName());
        }
        return (T) message;
    }
}
