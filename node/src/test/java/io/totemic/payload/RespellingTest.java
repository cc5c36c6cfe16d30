/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.totemic.PayloadType;
import io.totemic.UnreadableMessageException;
import io.totemic.payload.KeySamples.AsCbor;
import io.totemic.payload.KeySamples.AsJson;
import io.totemic.payload.KeySamples.Size;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.serialization.jackson.JacksonMigration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A stored key is a spelling of the key that is read from it only if that key has all of its information. */
final class RespellingTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ObjectMapper CBOR = new CBORMapper();
    private static final LocalDate DAY = LocalDate.of(2026, 1, 2);

    private static ActorSystem<Void> system;

    static final class Address {
        String cityName;
    }

    static final class Unwrapping {
        int id;

        @JsonUnwrapped
        Address address = new Address();
    }

    record Swallowing(int id) {
        @JsonAnySetter
        void swallow(final String name, final Object value) {}
    }

    static final class Ignoring {
        int id;

        @JsonIgnore
        public void setRegion(final String ignored) {}
    }

    @JsonIgnoreProperties("region")
    record IgnoringByName(int id) {}

    record ReadOnly(int id) {
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public String getRegion() {
            return "eu";
        }
    }

    static final class Aliased {
        @JsonAlias("login")
        String name;
    }

    enum Plan {
        @JsonAlias({"GOLD", "PLATINUM"})
        PREMIUM
    }

    record Code(String text) {
        Code {
            text = text.toUpperCase(Locale.ROOT);
        }
    }

    record Sorted(List<Integer> numbers) {
        Sorted {
            numbers = numbers.stream().sorted().toList();
        }
    }

    record Headers(Map<String, Integer> byName) {
        Headers {
            byName = byName.entrySet().stream()
                    .collect(Collectors.toMap(entry -> entry.getKey().toLowerCase(Locale.ROOT), Map.Entry::getValue));
        }
    }

    record Count(int number) {}

    record Weight(float number) {}

    record Price(double number) implements AsJson {}

    record Tags(Set<String> tags) {}

    record Visit(Set<LocalDate> visitDays, Map<Size, Integer> bySize, Map<Date, Integer> byDate) {}

    record Migrated(int id) implements AsCbor {}

    record Legacy(int id, String regionA) implements Serializable {}

    /** The first version of {@link Migrated} had a region. */
    public static final class DropRegion extends JacksonMigration {
        @Override
        public int currentVersion() {
            return 2;
        }

        @Override
        public JsonNode transform(final int fromVersion, final JsonNode json) {
            return ((ObjectNode) json).without("region");
        }
    }

    /** The content is JSON with single quotes, or an object that Jackson writes. */
    record Loss(String what, PayloadType<?> type, Object content) {
        Loss(final String what, final Class<?> type, final Object content) {
            this(what, PayloadType.of(type), content);
        }

        @Override
        public String toString() {
            return what;
        }
    }

    @BeforeAll
    static void start() {
        system = PrintKeys.system("""
                pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
                pekko.serialization.jackson.migrations {
                  "io.totemic.payload.RespellingTest$Migrated" = "io.totemic.payload.RespellingTest$DropRegion"
                }
                """);
    }

    @AfterAll
    static void stop() {
        system.terminate();
    }

    static Stream<Loss> losses() {
        final String regional = "{'id':1,'region':'us'}";
        return Stream.of(
                new Loss("a field of an unwrapped member", Unwrapping.class, "{'id':1,'cityName':'a','street':'b'}"),
                new Loss("a field that is computed now", KeySamples.Computing.class, "{'amount':10,'large':false}"),
                new Loss("a field that is read-only now", ReadOnly.class, regional),
                new Loss("what a setter of any property drops", Swallowing.class, regional),
                new Loss("an ignored setter", Ignoring.class, regional),
                new Loss("an ignored name", IgnoringByName.class, regional),
                new Loss("a field that is an alias now", Aliased.class, "{'login':'a','name':'b'}"),
                new Loss("a field that looks like a spelling", Address.class, "{'city_name':'a','cityName':'b'}"),
                new Loss("merged constants", Plan.class, "'GOLD'"),
                new Loss("the case of a text", Code.class, "{'text':'abc'}"),
                new Loss("the order of a list", Sorted.class, "{'numbers':[2,1]}"),
                new Loss("the case of the keys of a map", Headers.class, "{'byName':{'Host':1}}"),
                new Loss("null", Count.class, "{'number':null}"),
                new Loss("leading zeros", Count.class, "{'number':'01'}"),
                new Loss("the digits of a double", Weight.class, "{'number':0.50000001}"),
                new Loss("the digits of a long", Weight.class, "{'number':16777217}"),
                new Loss("the scale of a decimal", Weight.class, Map.of("number", new BigDecimal("1.50"))),
                new Loss("duplicates", Tags.class, "{'tags':['a','b','a']}"),
                new Loss("the time of a day", LocalDate.class, "'2026-01-02T10:00:00'"),
                new Loss("nanoseconds", Date.class, "'2026-01-02T10:00:00.000000001Z'"),
                new Loss("zeros in the keys of a map", new PayloadType<Map<Integer, Integer>>() {}, "{'01':1}"));
    }

    @ParameterizedTest
    @MethodSource("losses")
    void shouldRefuseAKeyThatLoses(final Loss loss) throws IOException {
        assertNoSpelling(new SerializedPayloads<>(system, loss.type()), plain(loss.content()));
    }

    @Test
    void shouldRefuseAKeyWithAFractionForAWholeNumber() throws IOException {
        final byte[] stored = plain("{'number':1.5}");

        assertThatThrownBy(() -> codec(Count.class).respell(stored)).isInstanceOf(UnreadableMessageException.class);
    }

    @Test
    void shouldRefuseABoundKeyThatLosesSomething() throws IOException {
        assertNoSpelling(
                codec(Price.class), enveloped(new Price(1), "{\"number\":1.50}".getBytes(StandardCharsets.UTF_8)));
        assertNoSpelling(codec(Migrated.class), firstVersion("{'id':1,'region':'us'}"));
    }

    @Test
    void shouldRefuseAKeyFromWhichJavaSerializationDropsAField() {
        final SerializedPayloads<Legacy> codec = codec(Legacy.class);
        final Legacy key = new Legacy(1, "us");
        final byte[] stored = codec.encode(key);
        assertThat(codec.respell(stored)).isNotEqualTo(stored).isEqualTo(codec.encodeKey(key));

        assertNoSpelling(
                codec,
                new String(stored, StandardCharsets.ISO_8859_1)
                        .replace("regionA", "regionB")
                        .getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void shouldAcceptSeveralFormerSettingsAtOnce() throws IOException {
        assertSpelling(
                new Visit(Set.of(DAY, DAY.plusDays(1)), Map.of(Size.EXTRA_LARGE, 1), Map.of()),
                plain("{'Visit':{'by_size':{'1':1},'by_date':{},'visit_days':[[2026,1,3],[2026,1,2]]}}"));
        assertSpelling(
                new Visit(Set.of(DAY), Map.of(Size.SMALL, 1), null),
                plain("{'BySize':{'small':1},'VisitDays':'2026-01-02'}"));
        assertSpelling(new KeySamples.Computing(10), plain("{'large':true,'amount':10}"));
        assertSpelling(new Count(7), plain("{'number':'7'}"));
    }

    record Label(Integer zone, int id) {}

    record Labelled(Set<Label> labels) {}

    @Test
    void shouldAcceptASetInWhichOneElementLooksLikeAPartOfAnother() throws IOException {
        final Labelled key = new Labelled(Set.of(new Label(null, 15), new Label(1, 15)));

        assertSpelling(key, plain("{'labels':[{'id':15},{'zone':1,'id':15}]}"));
        assertSpelling(key, plain("{'labels':[{'zone':1,'id':15},{'id':15}]}"));
    }

    @Test
    void shouldAcceptOtherSpellingsWithinAnUnwrappedMember() throws IOException {
        final Unwrapping key = new Unwrapping();
        key.id = 1;
        key.address.cityName = "a";

        assertSpelling(key, plain("{'cityName':'a','id':1}"));
        assertSpelling(key, plain("{'id':1,'city_name':'a'}"));
    }

    @Test
    void shouldAcceptABoundKeyThatWasCompressedOrHasAnEarlierVersion() throws IOException {
        assertSpelling(new Migrated(1), firstVersion("{'id':1}"));

        final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write("{\"at\":1.000000000,\"value\":0.5}".getBytes(StandardCharsets.UTF_8));
        }
        final KeySamples.Reading key = new KeySamples.Reading(Instant.ofEpochSecond(1), 0.5);
        assertSpelling(key, enveloped(key, compressed.toByteArray()));
    }

    private static void assertSpelling(final Object key, final byte[] stored) {
        final SerializedPayloads<Object> codec = codecOf(key);
        assertThat(codec.respell(stored)).isNotEqualTo(stored).isEqualTo(codec.encodeKey(key));
    }

    private static <T> void assertNoSpelling(final SerializedPayloads<T> codec, final byte[] stored) {
        assertThat(codec.encodeKey(codec.decode(stored))).isNotEqualTo(stored);
        assertThatThrownBy(() -> codec.respell(stored)).isInstanceOf(UnreadableMessageException.class);
    }

    private static <T> SerializedPayloads<T> codec(final Class<T> type) {
        return new SerializedPayloads<>(system, PayloadType.of(type));
    }

    @SuppressWarnings("unchecked") // it is given only that key
    private static SerializedPayloads<Object> codecOf(final Object key) {
        return codec((Class<Object>) key.getClass());
    }

    private static byte[] cbor(final Object content) throws IOException {
        return CBOR.writeValueAsBytes(
                content instanceof String json ? JSON.readTree(json.replace('\'', '"')) : content);
    }

    private static byte[] plain(final Object content) throws IOException {
        final byte[] cbor = cbor(content);
        return ByteBuffer.allocate(1 + cbor.length).put((byte) 1).put(cbor).array();
    }

    private static Envelope envelopeOf(final Object key) {
        final byte[] bytes = codecOf(key).encodeKey(key);
        return Envelope.read(ByteBuffer.wrap(Arrays.copyOfRange(bytes, 1, bytes.length)));
    }

    private static byte[] enveloped(final Object sample, final byte[] content) {
        final Envelope envelope = envelopeOf(sample);
        return new Envelope(envelope.serializer(), envelope.manifest(), content).toPayload();
    }

    private static byte[] firstVersion(final String json) throws IOException {
        return new Envelope(envelopeOf(new Migrated(1)).serializer(), Migrated.class.getName(), cbor(json)).toPayload();
    }
}
