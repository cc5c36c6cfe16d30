/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.UnreadableMessageException;
import io.totemic.UnsendableMessageException;
import io.totemic.annotation.InternalApi;
import io.totemic.log.NodeLoggers;
import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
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

    static final byte CBOR = 1;
    private static final byte SERIALIZED = Envelope.KIND;
    private static final byte[] EMPTY_OBJECT = {CBOR, (byte) 0xA0};

    private static final Set<Type> PRIMITIVES = Set.of(String.class, Long.class, Integer.class, Boolean.class);
    private static final String REMEDY = ". Declare the exact type, with its type arguments (PayloadType); make a"
            + " common supertype a sealed interface, or give it @JsonTypeInfo; or use a PayloadCodec";

    private static final Logger CPG = NodeLoggers.get("totemic.CPG");

    private final JavaType type;
    private final Bindings bound;
    private final Supplier<JacksonForms> forms;
    private final Supplier<ObjectWriter> writer;
    private final Supplier<ObjectWriter> configuredKeys;
    private final Supplier<ObjectWriter> earlierKeys;
    private final Supplier<ObjectWriter> formerKeys;
    private final UnknownFields<T> unknownFields = new UnknownFields<>(this);

    public SerializedPayloads(final ActorSystem<?> system, final PayloadType<T> named) {
        this(new BoundTypes(system), named);
    }

    SerializedPayloads(final Bindings bound, final PayloadType<T> named) {
        this.bound = bound;
        final Supplier<ObjectMapper> configured = new Lazy<>(bound::mapper);
        final Supplier<Mappers> mappers = new Lazy<>(() -> Mappers.of(configured.get()));
        // Strings and longs need no mapper, and making one would be a large part of the start of a command.
        final boolean isPrimitive = PRIMITIVES.contains(named.type());
        type = (isPrimitive
                        ? TypeFactory.defaultInstance()
                        : mappers.get().values().getTypeFactory())
                .constructType(named.type());
        writer = new Lazy<>(() -> Mappers.writerOf(mappers.get().values(), type));
        configuredKeys = new Lazy<>(() -> Mappers.writerOf(mappers.get().keys(), type));
        earlierKeys =
                new Lazy<>(() -> NormalForms.sortingOnly(mappers.get().values()).writerFor(type));
        formerKeys = new Lazy<>(() -> mappers.get().plain().writerFor(type));
        final Supplier<Mappers> fixed = new Lazy<>(() -> Mappers.of(FixedSettings.mapper(FixedSettings.Format.CBOR)));
        forms = new Lazy<>(() -> new JacksonForms(
                type,
                mappers.get().values(),
                mappers.get().plain(),
                () -> fixed.get().keys(),
                () -> fixed.get().plain(),
                new Lazy<>(() ->
                        Mappers.of(FixedSettings.imposedOn(configured.get())).keys())));
        if (!isPrimitive) {
            // Now, so that the first call does not have to wait for them.
            Objects.requireNonNull(writer.get());
            Objects.requireNonNull(forms.get());
        }
    }

    public boolean hasTypeOf(final SerializedPayloads<?> other) {
        return type.equals(other.type);
    }

    /** Empty for a type that has no fields in any release. */
    public Optional<UnknownFields<T>> unknownFields() {
        return PRIMITIVES.contains(type.getRawClass()) || type.hasRawClass(byte[].class)
                ? Optional.empty()
                : Optional.of(unknownFields);
    }

    /** Empty unless Jackson has written the payload. */
    Optional<Document> documentOf(final byte[] payload) {
        try {
            final ByteBuffer buffer = ByteBuffer.wrap(payload);
            return switch (buffer.get()) {
                case CBOR ->
                    Optional.of(new Document(forms.get().fields(), payload, 1, SerializedPayloads::ofCbor, read -> 0));
                case SERIALIZED -> bound.documentOf(Envelope.read(buffer), type.getRawClass());
                default -> Optional.empty();
            };
        } catch (final Exception damaged) { // Scala throws checked exceptions without declaring them
            return Optional.empty();
        }
    }

    @Override
    public byte[] encode(final T message) {
        try {
            return checked(message, write(writer, message));
        } catch (final StackOverflowError e) {
            throw Nesting.refusal(message);
        }
    }

    /**
     * Like {@link #encode}, with bytes that depend only on the fields of the key. Stored bytes {@code k} for which
     * {@link #respell} differs from {@code k} are another spelling of that key.
     */
    public byte[] encodeKey(final T key) {
        try {
            return canonicalBytesOf(key);
        } catch (final StackOverflowError e) {
            throw Nesting.refusal(key);
        }
    }

    private byte[] canonicalBytesOf(final T key) {
        final Optional<Envelope> primitive = Envelope.ofPrimitive(key);
        if (primitive.isPresent()) {
            return checked(key, primitive.get().toPayload());
        }
        for (final Function<Object, byte[]> form : fixedFormsOf(key.getClass())) {
            final Optional<byte[]> bytes = ifFaithful(form, key);
            if (bytes.isPresent()) {
                return bytes.get();
            }
        }
        final byte[] bytes = checked(key, write(configuredKeys, key));
        if (bytes[0] == CBOR && !Arrays.equals(bytes, write(configuredKeys, decode(bytes)))) {
            throw new UnsendableMessageException(
                    key.getClass().getName() + " cannot be a key, because a copy of it has other bytes. Make fields"
                            + " that cache something transient, and let no annotation generate an id",
                    null);
        }
        return bytes;
    }

    /**
     * The canonical bytes of a stored key.
     *
     * @throws UnreadableMessageException also if its class loses a part of the key, such as a dropped field
     */
    public byte[] respell(final byte[] stored) {
        final byte[] read = encodeKey(decode(stored));
        return Arrays.equals(read, stored) ? read : encodeKey(decode(stored, true));
    }

    /** Empty for a class that only a serializer of its own can write. */
    private List<Function<Object, byte[]>> fixedFormsOf(final Class<?> keyClass) {
        return bound.keyFormsOf(keyClass)
                .orElseGet(() -> forms.get().keyWriters().stream()
                        .<Function<Object, byte[]>>map(by -> key -> encodeCbor(by.get(), key))
                        .toList());
    }

    /** The key in this form, if it comes back whole and its copy has the same bytes. */
    private Optional<byte[]> ifFaithful(final Function<Object, byte[]> form, final T key) {
        try {
            final byte[] bytes = form.apply(key);
            if (isTooDeep(key, bytes)) {
                return Optional.empty();
            }
            final T copy = decode(bytes);
            return Arrays.equals(bytes, form.apply(copy))
                            && Likeness.difference(key, copy).isEmpty()
                            && (key.equals(copy) || isAlikeToApplication(key, copy))
                    ? Optional.of(bytes)
                    : Optional.empty();
        } catch (final RuntimeException needsAnotherForm) {
            return Optional.empty();
        }
    }

    /** A module may write state that is not in ordinary fields: Guava keeps that of a multimap in transient ones. */
    private boolean isAlikeToApplication(final T key, final T copy) {
        final byte[] bytes;
        try {
            bytes = bytesOf(configuredKeys.get(), key);
        } catch (final UnsendableMessageException nothingToCompare) {
            return true;
        }
        return Arrays.equals(bytes, bytesOf(configuredKeys.get(), copy));
    }

    /**
     * The bytes that release 0.3, which had no fixed settings for keys, would have stored in this
     * application. Empty if they are the given ones, as for most keys with Pekko's default settings. While such a build
     * is in the ring, it finds a new entry only under these.
     */
    public Optional<byte[]> configuredKey(final T key, final byte[] bytes) {
        // Settings may lose a part of the key, such as its offset. What is left is then a spelling of another key.
        return ifWritable(earlierKeys, key)
                .filter(configured -> !Arrays.equals(configured, bytes) && isSpellingOf(configured, bytes));
    }

    /** The other bytes under which a map may have the key with these bytes, because the plain mapper has written it. */
    public Optional<byte[]> formerKey(final T key, final byte[] bytes) {
        // Of a sealed type, only what the type itself declares was written. If that is nothing, all keys were one.
        return ifWritable(formerKeys, key)
                .filter(former -> !Arrays.equals(former, bytes))
                .filter(former -> !(type.isAbstract() && Arrays.equals(former, EMPTY_OBJECT)))
                .filter(former -> isSpellingOf(former, bytes) || wasSharedBy(key, bytes, former));
    }

    /**
     * Whether release 0.3 has kept the key under former bytes that lack a part of it, such as its zone.
     * They do unless they refuse the key, or those bytes belong to another one.
     */
    private boolean wasSharedBy(final T key, final byte[] bytes, final byte[] former) {
        return ifWritable(earlierKeys, key)
                        .filter(configured -> Arrays.equals(configured, bytes) || isSpellingOf(configured, bytes))
                        .isPresent()
                && !isRewrittenAs(former, this::encodeKey, former)
                && !isRewrittenAs(former, other -> write(earlierKeys, other), former);
    }

    private Optional<byte[]> ifWritable(final Supplier<ObjectWriter> by, final T key) {
        try {
            return Optional.of(write(by, key));
        } catch (final UnsendableMessageException neverStored) {
            return Optional.empty();
        }
    }

    private boolean isSpellingOf(final byte[] other, final byte[] canonical) {
        return isRewrittenAs(other, this::encodeKey, canonical);
    }

    /** Whether the key that is read from {@code stored} has the expected bytes in this form. */
    private boolean isRewrittenAs(final byte[] stored, final Function<T, byte[]> form, final byte[] expected) {
        try {
            return Arrays.equals(expected, form.apply(decode(stored)));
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

    private boolean isTooDeep(final T message, final byte[] payload) {
        if (payload[0] == CBOR) {
            return Nesting.isTooDeep(writer.get().getFactory(), payload, 1);
        }
        return bound.isTooDeep(message, payload);
    }

    private byte[] checked(final T message, final byte[] payload) {
        if (isTooDeep(message, payload)) {
            throw Nesting.refusal(message);
        }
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
            difference = Obstacles.in(message).or(() -> e.getMessage().lines().findFirst());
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

    private byte[] write(final Supplier<ObjectWriter> by, final T message) {
        return bound.write(message).map(Envelope::toPayload).orElseGet(() -> encodeCbor(by.get(), message));
    }

    private static byte[] encodeCbor(final ObjectWriter by, final Object message) {
        return ofCbor(bytesOf(by, message));
    }

    private static byte[] ofCbor(final byte[] cbor) {
        return ByteBuffer.allocate(1 + cbor.length).put(CBOR).put(cbor).array();
    }

    static byte[] bytesOf(final ObjectWriter by, final Object message) {
        try {
            return by.writeValueAsBytes(message);
        } catch (final JsonProcessingException e) {
            throw unsendable(message, e.getOriginalMessage(), e);
        } catch (final IllegalArgumentException e) {
            throw unsendable(message, e.getMessage(), e);
        }
    }

    static UnsendableMessageException unsendable(final Object message, final String why, final Exception cause) {
        if (Nesting.isCauseOf(cause) && Obstacles.in(message).isEmpty()) {
            return Nesting.refusal(message);
        }
        final boolean isReference = String.valueOf(why).contains("ActorRef");
        return new UnsendableMessageException(
                message.getClass().getName() + " cannot be sent: "
                        + (isReference ? why : Obstacles.in(message).orElse(why)),
                cause);
    }

    @Override
    public T decode(final byte[] payload) {
        return decode(payload, false);
    }

    @SuppressWarnings("unchecked") // Jackson reads the type; type arguments of a bound class are up to its serializer
    private T decode(final byte[] payload, final boolean isWhole) {
        final ByteBuffer buffer = ByteBuffer.wrap(payload);
        try {
            final byte kind = buffer.get();
            return switch (kind) {
                case CBOR ->
                    (T)
                            (isWhole
                                    ? forms.get().readWhole(Arrays.copyOfRange(payload, 1, payload.length))
                                    : forms.get().read(payload, 1));
                case SERIALIZED -> (T) open(Envelope.read(buffer), isWhole);
                default -> throw new UnreadableMessageException("it begins with " + kind + ", must be 1 or 2", null);
            };
        } catch (final IOException | BufferUnderflowException | IllegalArgumentException e) {
            throw new UnreadableMessageException(
                    "it is not a message of type " + type.toCanonical() + ": " + e.getMessage(), e);
        } catch (final StackOverflowError e) {
            throw new UnreadableMessageException("it is nested too deeply for the stack of this thread", null);
        }
    }

    private Object open(final Envelope envelope, final boolean isWhole) throws IOException {
        final Object message =
                isWhole ? bound.readWhole(envelope, type.getRawClass()) : bound.read(envelope, type.getRawClass());
        if (!type.getRawClass().isInstance(message)) {
            throw new IOException("it is "
                    + (message == null ? "null" : "a " + message.getClass().getName()));
        }
        return message;
    }
}
