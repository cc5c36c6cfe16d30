/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.totemic.payload.FixedSettings.Format;
import java.io.IOException;
import java.io.NotSerializableException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.serialization.DisabledJavaSerializer;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.jackson.JacksonCborSerializer;
import org.apache.pekko.serialization.jackson.JacksonSerializer;
import scala.jdk.javaapi.CollectionConverters;

/** The classes that the application has bound to a serializer of Pekko. Called by any thread. */
final class BoundTypes {
    private final Serialization serialization;

    /** For a class without a serializer, Pekko would search its bindings and throw at each message. */
    private final Map<Class<?>, Optional<Serializer>> serializers = new ConcurrentHashMap<>();

    private final Map<Class<?>, JacksonForms> forms = new ConcurrentHashMap<>();

    BoundTypes(final Serialization serialization) {
        this.serialization = serialization;
    }

    /** Null if there is none, or only Java serialization that is turned off. */
    Serializer serializerOf(final Class<?> type) {
        return serializers.computeIfAbsent(type, this::lookUp).orElse(null);
    }

    private Optional<Serializer> lookUp(final Class<?> type) {
        // Asked about a class that is only Serializable, Pekko warns that it uses Java serialization, even if that is
        // off.
        if (CollectionConverters.asJava(serialization.bindings()).stream()
                .noneMatch(binding ->
                        binding._1().isAssignableFrom(type) && !(binding._2() instanceof DisabledJavaSerializer))) {
            return Optional.empty();
        }
        try {
            return Optional.of(serialization.serializerFor(type))
                    .filter(serializer -> !(serializer instanceof DisabledJavaSerializer));
        } catch (final NotSerializableException unbound) {
            return Optional.empty();
        }
    }

    /** Keys of such a class have the bytes that the serializer writes with Pekko's defaults, in a fixed order. */
    JacksonForms formsOf(final Class<?> type, final JacksonSerializer serializer) {
        final Format format = serializer instanceof JacksonCborSerializer ? Format.CBOR : Format.JSON;
        final ObjectMapper configured = serializer.objectMapper();
        return forms.computeIfAbsent(
                type,
                same -> new JacksonForms(
                        configured.constructType(type),
                        configured,
                        configured,
                        new Lazy<>(() -> forKeys(FixedSettings.mapper(format))),
                        new Lazy<>(() -> forKeys(FixedSettings.imposedOn(configured)))));
    }

    private static ObjectMapper forKeys(final ObjectMapper mapper) {
        return NormalForms.addedTo(Mappers.withoutActorRefs(mapper));
    }

    /** Reads an envelope that should contain an instance of the declared class. */
    Object read(final Envelope envelope, final Class<?> declared) throws IOException {
        final Optional<Object> read = readInAnyForm(envelope, declared);
        if (read.isPresent()) {
            return read.get();
        }
        final scala.util.Try<Object> result =
                serialization.deserialize(envelope.content(), envelope.serializer(), envelope.manifest());
        if (result.isFailure()) {
            throw new IOException(
                    result.failed().get().getMessage(), result.failed().get());
        }
        return result.get();
    }

    /** Like {@link #read}, but fails where Jackson would skip a property that the class does not have. */
    Object readStrictly(final Envelope envelope, final Class<?> declared) throws IOException {
        final Optional<Class<?>> type = readInAnyForm(envelope, declared).map(Object::getClass);
        return type.isPresent() && serializerOf(type.get()) instanceof JacksonSerializer jackson
                ? formsOf(type.get(), jackson).strict().read(envelope.content(), 0)
                : read(envelope, declared);
    }

    /**
     * Reads a class that is bound to the Jackson serializer that has written it. Empty for what Pekko must read itself:
     * other serializers, migrations, compressed content and Scala's objects.
     */
    private Optional<Object> readInAnyForm(final Envelope envelope, final Class<?> declared) {
        final Serializer writer = serialization.serializerByIdentity().getOrElse(envelope.serializer(), () -> null);
        if (!(writer instanceof JacksonSerializer jackson)
                || envelope.manifest().endsWith("$")) {
            return Optional.empty();
        }
        try {
            final Class<?> named = Class.forName(
                    envelope.manifest().split("#", 2)[0],
                    false,
                    serialization.system().dynamicAccess().classLoader());
            return declared.isAssignableFrom(named) && jackson.equals(serializerOf(named))
                    ? Optional.ofNullable(formsOf(named, jackson).read(envelope.content(), 0))
                            .filter(read -> jackson.manifest(read).equals(envelope.manifest()))
                    : Optional.empty();
        } catch (final ClassNotFoundException | LinkageError | IOException | RuntimeException leftToPekko) {
            return Optional.empty();
        }
    }
}
