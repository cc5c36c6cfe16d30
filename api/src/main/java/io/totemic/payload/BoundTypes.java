/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.totemic.UnsendableMessageException;
import io.totemic.payload.FixedSettings.Format;
import java.io.IOException;
import java.io.NotSerializableException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.DisabledJavaSerializer;
import org.apache.pekko.serialization.JavaSerializer;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import org.apache.pekko.serialization.jackson.JacksonCborSerializer;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProvider;
import org.apache.pekko.serialization.jackson.JacksonSerializer;
import scala.jdk.javaapi.CollectionConverters;

/** The classes that the application has bound to a serializer of Pekko. Called by any thread. */
final class BoundTypes implements Bindings {
    private final ObjectMapper mapper;
    private final byte[] actorPaths;
    private final Serialization serialization;

    /** For a class without a serializer, Pekko would search its bindings and throw at each message. */
    private final Map<Class<?>, Optional<Serializer>> serializers = new ConcurrentHashMap<>();

    private final Map<Binding, JacksonForms> forms = new ConcurrentHashMap<>();

    private record Binding(Class<?> type, int serializer) {}

    BoundTypes(final ActorSystem<?> system) {
        serialization = SerializationExtension.get(system);
        mapper = JacksonObjectMapperProvider.get(Adapter.toClassic(system))
                .getOrCreate("jackson-cbor", Optional.empty());
        actorPaths = ("pekko://" + system.name() + "/").getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public ObjectMapper mapper() {
        return mapper;
    }

    @Override
    public Optional<Envelope> write(final Object message) {
        try {
            return Optional.ofNullable(serializerOf(message.getClass())).map(by -> encodeBy(by, message));
        } catch (final UnsendableMessageException e) {
            // Pekko's remoting binds Optional, but can write it only if its content is bound too.
            if (message instanceof Optional<?> || message instanceof scala.Option<?>) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Envelope encodeBy(final Serializer serializer, final Object message) {
        final byte[] content;
        try {
            content = serializer.toBinary(message);
        } catch (final Exception e) { // Scala throws checked exceptions without declaring them
            throw SerializedPayloads.unsendable(message, e.getMessage(), e);
        }
        if (!(message instanceof String || message instanceof byte[]) && contains(content, actorPaths)) {
            throw new UnsendableMessageException(
                    message.getClass().getName()
                            + " cannot be sent: it contains an ActorRef, which is meaningless on another node",
                    null);
        }
        return new Envelope(serializer.identifier(), Serializers.manifestFor(serializer, message), content);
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
    public Optional<List<Function<Object, byte[]>>> keyFormsOf(final Class<?> keyClass) {
        final Serializer serializer = serializerOf(keyClass);
        if (serializer instanceof JacksonSerializer jackson) {
            return Optional.of(formsOf(keyClass, jackson).keyWriters().stream()
                    .<Function<Object, byte[]>>map(by -> key -> new Envelope(
                                    jackson.identifier(),
                                    jackson.manifest(key),
                                    SerializedPayloads.bytesOf(by.get(), key))
                            .toPayload())
                    .toList());
        }
        // Java serialization is a setting, and Pekko's remoting binds Optional just by being on the class path.
        final boolean isUnbound =
                serializer == null || serializer instanceof JavaSerializer || Likeness.isOpaque(keyClass);
        return isUnbound ? Optional.empty() : Optional.of(List.of());
    }

    @Override
    public boolean isTooDeep(final Object message, final byte[] payload) {
        return serializerOf(message.getClass()) instanceof JacksonSerializer jackson
                && Nesting.isTooDeep(
                        jackson.objectMapper().getFactory(),
                        jackson.decompress(
                                Envelope.read(ByteBuffer.wrap(payload).position(1))
                                        .content()),
                        0);
    }

    /** Null if there is none, or only Java serialization that is turned off. */
    private Serializer serializerOf(final Class<?> type) {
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
    private JacksonForms formsOf(final Class<?> type, final JacksonSerializer serializer) {
        final Format format = serializer instanceof JacksonCborSerializer ? Format.CBOR : Format.JSON;
        final ObjectMapper configured = serializer.objectMapper();
        return forms.computeIfAbsent(new Binding(type, serializer.identifier()), same -> {
            final Supplier<ObjectMapper> fixed = new Lazy<>(() -> forKeys(FixedSettings.mapper(format)));
            return new JacksonForms(
                    configured.constructType(type),
                    configured,
                    configured,
                    fixed,
                    fixed,
                    new Lazy<>(() -> forKeys(FixedSettings.imposedOn(configured))));
        });
    }

    private static ObjectMapper forKeys(final ObjectMapper mapper) {
        return NormalForms.addedTo(Mappers.withoutActorRefs(mapper));
    }

    @Override
    public Object read(final Envelope envelope, final Class<?> declared) throws IOException {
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

    @Override
    public Object readWhole(final Envelope envelope, final Class<?> declared) throws IOException {
        final Object read = read(envelope, declared);
        final Serializer writer = writerOf(envelope);
        if (read != null && writer instanceof JacksonSerializer jackson && !isScalaObject(envelope)) {
            // A migration may have made one class of several.
            if (classNameOf(envelope).isEmpty()
                    || classNameOf(envelope).equals(read.getClass().getName())) {
                return formsOf(read.getClass(), jackson).readWhole(jackson.decompress(envelope.content()));
            }
        } else if (read != null
                && writer != null
                && envelope.manifest().equals(Serializers.manifestFor(writer, read))
                && Arrays.equals(envelope.content(), writer.toBinary(read))) {
            return read;
        }
        throw new IOException("its serializer does not keep all that the stored key has");
    }

    /** Null if this node has no such serializer. */
    private Serializer writerOf(final Envelope envelope) {
        return serialization.serializerByIdentity().getOrElse(envelope.serializer(), () -> null);
    }

    /** The manifest of a Jackson serializer, without the version of a migration. */
    private static String classNameOf(final Envelope envelope) {
        return envelope.manifest().split("#", 2)[0];
    }

    private static boolean isScalaObject(final Envelope envelope) {
        return envelope.manifest().endsWith("$");
    }

    /**
     * Reads a class that is bound to the Jackson serializer that has written it. Empty for what Pekko must read itself:
     * other serializers, migrations, compressed content and Scala's objects.
     */
    private Optional<Object> readInAnyForm(final Envelope envelope, final Class<?> declared) {
        if (!(writerOf(envelope) instanceof JacksonSerializer jackson) || isScalaObject(envelope)) {
            return Optional.empty();
        }
        return classOf(envelope, declared)
                .filter(named -> jackson.equals(serializerOf(named)))
                .flatMap(named -> {
                    try {
                        return Optional.ofNullable(formsOf(named, jackson).read(envelope.content(), 0))
                                .filter(read -> jackson.manifest(read).equals(envelope.manifest()));
                    } catch (final LinkageError | IOException | RuntimeException leftToPekko) {
                        return Optional.empty();
                    }
                });
    }

    /** The class that the manifest of a Jackson serializer names, if it is one of the declared type. */
    private Optional<Class<?>> classOf(final Envelope envelope, final Class<?> declared) {
        try {
            final Class<?> named = Class.forName(
                    classNameOf(envelope),
                    false,
                    serialization.system().dynamicAccess().classLoader());
            return declared.isAssignableFrom(named) ? Optional.of(named) : Optional.empty();
        } catch (final ClassNotFoundException | LinkageError leftToPekko) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<Document> documentOf(final Envelope envelope, final Class<?> declared) {
        if (!(writerOf(envelope) instanceof JacksonSerializer jackson) || isScalaObject(envelope)) {
            return Optional.empty();
        }
        // A serializer that is bound to one class can be told to leave it out of the manifest.
        return (classNameOf(envelope).isEmpty() ? Optional.<Class<?>>of(declared) : classOf(envelope, declared))
                .filter(named -> serializerOf(named) instanceof JacksonSerializer)
                .map(named -> new Document(
                        formsOf(named, jackson).fields(),
                        jackson.decompress(envelope.content()),
                        0,
                        content -> new Envelope(envelope.serializer(), envelope.manifest(), jackson.compress(content))
                                .toPayload(),
                        read -> versionIn(envelope.manifest()) - versionIn(jackson.manifest(read))));
    }

    private static int versionIn(final String manifest) {
        final int mark = manifest.lastIndexOf('#');
        return mark < 0 ? 1 : Integer.parseInt(manifest.substring(mark + 1));
    }
}
