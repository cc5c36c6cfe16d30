/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.totemic.PayloadType;
import io.totemic.UnreadableMessageException;
import io.totemic.UnsendableMessageException;
import io.totemic.payload.KeySamples.Invoice;
import io.totemic.payload.KeySamples.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bytes of a key depend on its fields alone, and all other bytes that were stored for it are still read. */
final class KeyBytesTest {
    static final int FROZEN_SEEDS = 3;

    private static final String JACKSON = "pekko.serialization.jackson.";
    private static final String TIMESTAMPS = JACKSON + "serialization-features.WRITE_DATES_AS_TIMESTAMPS = on";
    private static final String WITH_MODULE =
            JACKSON + "jackson-modules += \"io.totemic.payload.KeyBytesTest$ApplicationModule\"";
    private static final Invoice INVOICE = new Invoice("c", LocalDate.of(2026, 1, 1));

    /** Only its module can write it, since its state is in a transient field. */
    static final class Sealed {
        private final transient String content;

        Sealed(final String content) {
            this.content = content;
        }
    }

    /** Renames all properties, leaves out nulls, and knows {@link Sealed}. */
    public static final class ApplicationModule extends SimpleModule {
        private static final long serialVersionUID = 1L;

        @Override
        public void setupModule(final SetupContext context) {
            setNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
            addSerializer(Sealed.class, new JsonSerializer<>() {
                @Override
                public void serialize(final Sealed value, final JsonGenerator out, final SerializerProvider provider)
                        throws IOException {
                    out.writeString(value.content);
                }
            });
            addDeserializer(Sealed.class, new JsonDeserializer<>() {
                @Override
                public Sealed deserialize(final JsonParser in, final DeserializationContext context)
                        throws IOException {
                    return new Sealed(in.getValueAsString());
                }
            });
            super.setupModule(context);
            ((ObjectMapper) context.getOwner()).setDefaultPropertyInclusion(JsonInclude.Include.NON_NULL);
        }
    }

    @JsonIdentityInfo(generator = ObjectIdGenerators.UUIDGenerator.class)
    static final class Identified {
        int number;
    }

    record Regional(int amount, String region) {}

    static final class Ignoring {
        int amount;

        @JsonIgnore
        String region;
    }

    record Lenient(
            @JsonIgnoreProperties(ignoreUnknown = true) KeySamples.Computing content) {}

    static final class ComputingBean {
        int amount;

        public boolean isLarge() {
            return amount > 9;
        }
    }

    record BoundRegional(LocalDate day, String region) {}

    static List<String> linesOf(final String file) throws IOException {
        return Files.readAllLines(Path.of("src/test/resources", file)).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    private static void with(final String settings, final Consumer<ActorSystem<?>> test) {
        final ActorSystem<Void> system = PrintKeys.system(settings);
        try {
            test.accept(system);
        } finally {
            system.terminate();
        }
    }

    private static <T> SerializedPayloads<T> codec(final ActorSystem<?> system, final Class<T> type) {
        return new SerializedPayloads<>(system, PayloadType.of(type));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                WITH_MODULE,
                TIMESTAMPS + "\n" + JACKSON + """
                jackson-cbor {
                  serialization-features {
                    WRITE_DURATIONS_AS_TIMESTAMPS = on, WRITE_ENUMS_USING_TO_STRING = on
                    WRITE_SINGLE_ELEM_ARRAYS_UNWRAPPED = on, WRITE_CHAR_ARRAYS_AS_JSON_ARRAYS = on
                  }
                  deserialization-features { READ_ENUMS_USING_TO_STRING = on, FAIL_ON_UNKNOWN_PROPERTIES = on }
                  mapper-features.SORT_PROPERTIES_ALPHABETICALLY = on
                }
                """,
                "pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }"
            })
    void shouldWriteTheFrozenBytesWhateverTheSettings(final String settings) throws IOException {
        final List<String> frozen = linesOf("key-bytes.txt");
        with(
                settings,
                system -> assertThat(PrintKeys.lines(system, FROZEN_SEEDS)).containsExactlyElementsOf(frozen));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", WITH_MODULE})
    void shouldReadEveryOtherSpellingAsItsKey(final String settings) throws IOException {
        final List<String> lines = linesOf("other-key-bytes.txt");
        final SoftAssertions softly = new SoftAssertions();
        with(settings, system -> KeySamples.kinds().forEach(kind -> assertRead(softly, system, kind, lines)));
        softly.assertAll();
    }

    private static <T> void assertRead(
            final SoftAssertions softly, final ActorSystem<?> system, final Kind<T> kind, final List<String> lines) {
        final SerializedPayloads<T> codec = new SerializedPayloads<>(system, kind.type());
        for (final String line : lines) {
            final String[] words = line.split(" ");
            if (words[1].equals(kind.name())) {
                final byte[] stored = HexFormat.of().parseHex(words[3]);
                softly.assertThat(codec.respell(stored)).as(line).isEqualTo(codec.encodeKey(codec.decode(stored)));
                softly.assertThat(codec.encodeKey(codec.decode(stored)))
                        .as(line)
                        .asHexString()
                        .isEqualToIgnoringCase(
                                HexFormat.of().formatHex(codec.encodeKey(kind.key(Long.parseLong(words[2])))));
            }
        }
    }

    @Test
    void shouldReadKeysThatAModuleRenamedAfterItIsGone() {
        with(WITH_MODULE, before -> {
            final SerializedPayloads<Invoice> old = codec(before, Invoice.class);
            final byte[] stored =
                    old.configuredKey(INVOICE, old.encodeKey(INVOICE)).orElseThrow();
            assertThat(stored).asString().contains("customer_name");
            with("", now -> assertThat(codec(now, Invoice.class).decode(stored)).isEqualTo(INVOICE));
        });
    }

    @Test
    void shouldNameTheBytesThatEarlierBuildsLookFor() {
        with(TIMESTAMPS, system -> {
            final SerializedPayloads<Invoice> codec = codec(system, Invoice.class);
            assertThat(codec.configuredKey(INVOICE, codec.encodeKey(INVOICE)))
                    .get()
                    .isEqualTo(codec.encode(INVOICE));
        });
        with("", system -> {
            final SerializedPayloads<Invoice> codec = codec(system, Invoice.class);
            assertThat(codec.configuredKey(INVOICE, codec.encodeKey(INVOICE))).isEmpty();
        });
    }

    @Test
    void shouldLeaveToAModuleWhatOnlyItCanWrite() {
        with(WITH_MODULE, system -> {
            final SerializedPayloads<Sealed> codec = codec(system, Sealed.class);
            assertThat(codec.decode(codec.encodeKey(new Sealed("a"))).content).isEqualTo("a");
        });
    }

    @Test
    void shouldRefuseAKeyWhoseBytesDifferEachTime() {
        with(
                "",
                system -> assertThatThrownBy(
                                () -> codec(system, Identified.class).encodeKey(new Identified()))
                        .isInstanceOf(UnsendableMessageException.class)
                        .hasMessageContaining("a copy of it has other bytes"));
    }

    @Test
    void shouldNotTakeTheSpellingOfAnotherKey() {
        with(
                TIMESTAMPS,
                system -> assertOnlyFirstHasOtherBytes(
                        codec(system, OffsetDateTime.class),
                        OffsetDateTime.parse("2026-01-01T10:00Z"),
                        OffsetDateTime.parse("2026-01-01T12:00+02:00")));
        with(
                TIMESTAMPS + "\n" + JACKSON + "serialization-features.WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS = off\n"
                        + JACKSON + "deserialization-features.READ_DATE_TIMESTAMPS_AS_NANOSECONDS = off",
                system -> assertOnlyFirstHasOtherBytes(
                        codec(system, Instant.class),
                        Instant.ofEpochMilli(1),
                        Instant.ofEpochMilli(1).plusNanos(1)));
    }

    private static <T> void assertOnlyFirstHasOtherBytes(
            final SerializedPayloads<T> codec, final T stored, final T refused) {
        assertThat(codec.configuredKey(stored, codec.encodeKey(stored))).isPresent();
        assertThat(codec.formerKey(stored, codec.encodeKey(stored))).isPresent();
        assertThat(codec.configuredKey(refused, codec.encodeKey(refused))).isEmpty();
        assertThat(codec.formerKey(refused, codec.encodeKey(refused))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", TIMESTAMPS})
    void shouldNameFormerBytesThatLackTheZoneOrTheCase(final String settings) {
        with(settings, system -> {
            final SerializedPayloads<ZonedDateTime> times = codec(system, ZonedDateTime.class);
            final ZonedDateTime noon = ZonedDateTime.parse("2026-01-01T12:00+01:00[Europe/Berlin]");
            assertThat(times.formerKey(noon, times.encodeKey(noon))).isPresent();

            final SerializedPayloads<KeySamples.Box<KeySamples.Id>> ids =
                    new SerializedPayloads<>(system, new PayloadType<KeySamples.Box<KeySamples.Id>>() {});
            final KeySamples.Box<KeySamples.Id> order = new KeySamples.Box<>(new KeySamples.Order(1));
            assertThat(ids.formerKey(order, ids.encodeKey(order))).isPresent();
        });
    }

    /** The expected bytes are those of build 7ff25a75. */
    @Test
    void shouldKeepTheOrderOfPropertiesThatEarlierBuildsDidNotSort() {
        with("", system -> {
            final SerializedPayloads<ObjectNode> trees = codec(system, ObjectNode.class);
            final ObjectNode tree =
                    JsonNodeFactory.instance.objectNode().put("b", 1).put("a", 2);
            assertThat(trees.configuredKey(tree, trees.encodeKey(tree)).map(HexFormat.of()::formatHex))
                    .contains("01a2616201616102");

            final SerializedPayloads<KeySamples.Open> beans = codec(system, KeySamples.Open.class);
            final KeySamples.Open bean = new KeySamples.Open();
            List.of("c", "a", "bb", "d3").forEach(name -> bean.more.put(name, 1));
            assertThat(beans.configuredKey(bean, beans.encodeKey(bean)).map(HexFormat.of()::formatHex))
                    .contains("01bf6163016161016262620162643301ff");
        });
    }

    @Test
    void shouldRespellAKeyWithComputedPropertiesButNoneWithUnknownOnes() {
        with("", system -> {
            final SerializedPayloads<KeySamples.Computing> records = codec(system, KeySamples.Computing.class);
            final KeySamples.Computing key = new KeySamples.Computing(10);
            final byte[] canonical = records.encodeKey(key);
            final byte[] former = records.formerKey(key, canonical).orElseThrow();
            assertThat(records.respell(former)).isEqualTo(canonical);
            assertThat(codec(system, ComputingBean.class).respell(former)).isEqualTo(canonical);

            final Regional regional = new Regional(10, "eu");
            final byte[] wider = codec(system, Regional.class).encodeKey(regional);
            assertNoSpelling(records, wider);
            assertNoSpelling(codec(system, Ignoring.class), wider);
            assertNoSpelling(
                    codec(system, Lenient.class),
                    new SerializedPayloads<>(system, new PayloadType<KeySamples.Box<Regional>>() {})
                            .encodeKey(new KeySamples.Box<>(regional)));
        });
    }

    @Test
    void shouldNotRespellABoundKeyWithAnUnknownProperty() {
        with("", system -> {
            final SerializedPayloads<KeySamples.Booking> bookings = codec(system, KeySamples.Booking.class);
            final byte[] own = bookings.encodeKey(new KeySamples.Booking(INVOICE.dueDate(), null));
            final Envelope envelope = Envelope.read(ByteBuffer.wrap(own, 1, own.length - 1));
            final byte[] wider =
                    codec(system, BoundRegional.class).encodeKey(new BoundRegional(INVOICE.dueDate(), "eu"));

            assertNoSpelling(
                    bookings,
                    new Envelope(envelope.serializer(), envelope.manifest(), Arrays.copyOfRange(wider, 1, wider.length))
                            .toPayload());
        });
    }

    private static void assertNoSpelling(final SerializedPayloads<?> codec, final byte[] stored) {
        assertThat(codec.decode(stored)).isNotNull();
        assertThatThrownBy(() -> codec.respell(stored)).isInstanceOf(UnreadableMessageException.class);
    }
}
