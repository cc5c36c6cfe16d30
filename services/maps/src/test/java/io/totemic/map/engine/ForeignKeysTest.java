/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.typesafe.config.ConfigFactory;
import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.map.EncodedKey;
import io.totemic.map.EntryCodec;
import io.totemic.map.ForeignKeys;
import io.totemic.map.KeyType;
import io.totemic.map.core.MapState;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Stored;
import io.totemic.payload.PlainPayloads;
import io.totemic.payload.SerializedPayloads;
import io.totemic.replicated.Place;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** Each key is judged as that of a node, which has its class, and as that of a client. */
@SuppressWarnings("SameNameButDifferent") // two releases name their types alike
final class ForeignKeysTest {

    record Payment(String bank, long number) {}

    record Gained(String bank, long number, String currency) {}

    record Inserted(String bank, String branch, long number) {}

    record Lost(String bank) {}

    record Retyped(String bank, UUID number) {}

    record Holder<T>(T content, LocalDate day) {}

    record OfPayment(Payment payment, int attempt) {}

    record OfGained(Gained payment, int attempt) {}

    static final class Before {
        sealed interface Means {}

        record Card(String number) implements Means {}

        record Cash() implements Means {}

        record Order(int shop, Means means, List<Means> earlier) {}
    }

    static final class After {
        sealed interface Means {}

        record Card(String number, String issuer) implements Means {}

        record Cash() implements Means {}

        record Voucher(long code) implements Means {}
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Sparse(String bank, Long number, String currency) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes({@JsonSubTypes.Type(Circle.class), @JsonSubTypes.Type(Box.class)})
    interface Shape {}

    record Circle(int radius) implements Shape {}

    record Box(int width, int height) implements Shape {}

    record Labelled(String name, Map<String, Object> labels) {}

    static final class Open {
        @JsonAnyGetter
        @JsonAnySetter
        private final Map<String, String> rest = new TreeMap<>();

        static Open of(final String... names) {
            final Open key = new Open();
            Stream.of(names).forEach(name -> key.rest.put(name, ""));
            return key;
        }
    }

    enum Colour {
        RED
    }

    interface Bound {}

    record BoundPayment(String bank, long number) implements Bound {}

    record MovedPayment(String bank, long number) implements Bound {}

    record BoundLost(String bank) implements Bound {}

    private static <K> EncodedKey keyOf(final PayloadCodec<K> codec, final K key) {
        return new EntryCodec<>(codec, PayloadCodec.BYTES, true).key(key);
    }

    @SafeVarargs
    private static <K> List<EncodedKey> keys(final Class<K> type, final K... keys) {
        final List<EncodedKey> encoded = new ArrayList<>();
        for (final K key : keys) {
            encoded.add(keyOf(PlainPayloads.codecOf(PayloadType.of(type)), key));
        }
        return encoded;
    }

    @SuppressWarnings("unchecked") // it is the class of the key
    private static EncodedKey key(final Object key) {
        return keys((Class<Object>) key.getClass(), key).get(0);
    }

    private static MapState mapOf(final List<EncodedKey> keys) {
        final TreeMap<Bytes, Stored> entries = new TreeMap<>();
        keys.forEach(key -> entries.put(key.bytes(), new Stored(key.bytes(), new Place(1, 1), Stored.NEVER, null)));
        return MapState.of(entries, 0);
    }

    private static EncodedKey ofClient(final EncodedKey key) {
        return new EncodedKey(
                key.bytes(),
                key.configured(),
                key.former(),
                false,
                new KeyType(key.type().fixedDepth(), null));
    }

    private static Optional<String> refusalOf(final EncodedKey key, final MapState map) {
        return ForeignKeys.refusalOf(key, map, stored -> true);
    }

    private static void assertRefused(final EncodedKey key, final EncodedKey... stored) {
        final MapState map = mapOf(List.of(stored));
        assertThat(refusalOf(key, map)).as("on a node").isPresent();
        assertThat(refusalOf(ofClient(key), map)).as("from a client").isPresent();
    }

    /** Each key may join any other one, and all others. */
    private static void assertMix(final List<EncodedKey> keys) {
        for (final EncodedKey key : keys) {
            final List<EncodedKey> others =
                    keys.stream().filter(each -> !each.equals(key)).toList();
            Stream.concat(Stream.of(others), others.stream().map(List::of)).forEach(stored -> {
                assertThat(refusalOf(key, mapOf(stored))).as("on a node").isEmpty();
                assertThat(refusalOf(ofClient(key), mapOf(stored)))
                        .as("from a client")
                        .isEmpty();
            });
        }
    }

    @Test
    void shouldNameBothTypesAndNoValue() {
        assertThat(refusalOf(key(new Lost("a")), mapOf(List.of(key(new Payment("secret", 7)))))
                        .orElseThrow())
                .contains("{bank: text}", "{bank: text, number: number}")
                .doesNotContain("secret");
        assertThat(refusalOf(key(7L), mapOf(List.of(key(7)))).orElseThrow()).contains("type Long", "type Integer");
    }

    @Test
    void shouldRefuseAnyKeyOfAChangedClassWhileAllStoredKeysAreOfTheFormerOne() {
        for (final Object changed : List.of(
                new Gained("b", 8, "EUR"),
                new Gained("b", 8, null),
                new Inserted("b", "c", 8),
                new Lost("b"),
                new Retyped("b", new UUID(0, 8)),
                "b")) {
            assertRefused(key(changed), key(new Payment("a", 7)), key(new Payment("c", 9)));
        }
        assertRefused(key(new OfGained(new Gained("b", 8, "EUR"), 1)), key(new OfPayment(new Payment("a", 7), 1)));
    }

    @Test
    void shouldTakeNoMissingFieldForANullThatWasLeftOut() {
        final var codec =
                new EntryCodec<>(PlainPayloads.codecOf(PayloadType.of(Gained.class)), PayloadCodec.BYTES, true);
        final MapState map = mapOf(List.of(key(new Payment("a", 7)))).indexedBy(codec::respell);

        assertThat(ForeignKeys.find(codec.key(new Gained("a", 7, null)), map)).isPresent();
        assertThat(refusalOf(codec.key(new Gained("a", 7, "EUR")), map)).isPresent();
    }

    @Test
    void shouldRefuseOnlyKeysThatMayHaveAnEntryInAMapThatIsMixedAlready() {
        final EncodedKey[] mixed = Stream.of(
                        new Gained("a", 1, "EUR"),
                        new Gained("b", 7, "CHF"),
                        new Gained("b", 7, "USD"),
                        new Payment("b", 7),
                        new Gained("c", 1, "EUR"))
                .map(ForeignKeysTest::key)
                .toArray(EncodedKey[]::new);

        assertRefused(key(new Gained("b", 7, "EUR")), mixed);
        assertRefused(key(new Payment("a", 1)), mixed);
        assertThat(refusalOf(key(new Gained("b", 8, "EUR")), mapOf(List.of(mixed))))
                .isEmpty();
    }

    @Test
    void shouldRefuseAChangedCaseOfASealedTypeAndNoOther() {
        final List<EncodedKey> stored = keys(Before.Means.class, new Before.Card("4"), new Before.Cash());

        assertRefused(keys(After.Means.class, new After.Card("4", "x")).get(0), stored.toArray(EncodedKey[]::new));
        assertMix(List.of(
                stored.get(0), keys(After.Means.class, new After.Voucher(4)).get(0)));
    }

    @Test
    void shouldRefuseAScalarThatIsStoredInAnotherType() {
        final List<Object> sevens = List.of(7, 7L, "7", (short) 7);
        for (final Object key : sevens) {
            sevens.stream()
                    .filter(stored -> !stored.equals(key))
                    .forEach(stored -> assertRefused(key(key), key(stored), key("other"), key(8L)));
        }
        assertRefused(key("RED"), key(Colour.RED));
        assertRefused(key("2027-01-05"), key(LocalDate.of(2027, 1, 5)));
        assertRefused(key(new UUID(1, 2)), key(new UUID(1, 2).toString()));
    }

    @Test
    void shouldAllowAllKeysOfOneType() {
        final var card = new Before.Card("4");
        final var cash = new Before.Cash();
        assertMix(keys(Before.Means.class, card, cash, new Before.Card(null)));
        assertMix(keys(
                Before.Order.class,
                new Before.Order(1, card, List.of()),
                new Before.Order(1, cash, List.of(card, cash)),
                new Before.Order(1, cash, List.of(cash)),
                new Before.Order(1, null, null)));
        assertMix(keys(OfPayment.class, new OfPayment(null, 1), new OfPayment(new Payment(null, 1), 1)));
        assertMix(
                keys(Sparse.class, new Sparse("a", null, null), new Sparse("a", 1L, null), new Sparse("a", null, "")));
        assertMix(keys(Shape.class, new Circle(1), new Box(1, 1)));
        assertMix(keys(Open.class, Open.of(), Open.of("a"), Open.of("a", "b"), Open.of("b")));
        assertMix(keys(
                Labelled.class,
                new Labelled("a", Map.of()),
                new Labelled("a", Map.of("x", 1)),
                new Labelled("a", Map.of("x", "1", "y", true))));
    }

    @Test
    void shouldAllowKeysOfGenericTypes() {
        final var maps = PlainPayloads.codecOf(new PayloadType<Holder<Map<String, Integer>>>() {});
        assertMix(List.of(
                keyOf(maps, new Holder<>(Map.of("a", 1), null)), keyOf(maps, new Holder<>(Map.of("b", 1), null))));
        final var sets = PlainPayloads.codecOf(new PayloadType<Set<String>>() {});
        assertMix(List.of(keyOf(sets, Set.of()), keyOf(sets, Set.of("a")), keyOf(sets, Set.of("a", "b"))));
    }

    @Test
    void shouldAllowScalarsOfSeveralTypesAndAnyBytesOfACodec() {
        assertMix(Stream.of("a", 1, 2L, true, new byte[] {1}, new UUID(1, 2), Colour.RED)
                .map(ForeignKeysTest::key)
                .toList());
        final EncodedKey raw = keyOf(PayloadCodec.BYTES, key(7L).bytes().content());
        assertThat(refusalOf(raw, mapOf(List.of(key(7))))).isEmpty();
        assertThat(refusalOf(keys(Object.class, "7").get(0), mapOf(List.of(key(7)))))
                .isEmpty();
    }

    @Test
    void shouldJudgeClassesThatAreBoundToJackson() {
        final ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(),
                "bound",
                ConfigFactory.parseString("pekko.actor.serialization-bindings { \"%s\" = jackson-json }"
                        .formatted(Bound.class.getName())));
        try {
            final var payments = new SerializedPayloads<>(system, PayloadType.of(BoundPayment.class));
            final var moved = new SerializedPayloads<>(system, PayloadType.of(MovedPayment.class));
            final var any = new SerializedPayloads<>(system, PayloadType.of(Bound.class));
            final EncodedKey stored = keyOf(payments, new BoundPayment("a", 7));
            final MapState map = mapOf(List.of(stored));

            assertThat(refusalOf(keyOf(payments, new BoundPayment("a", 71)), map))
                    .isEmpty();
            assertThat(refusalOf(keyOf(any, new BoundLost("a")), map)).isEmpty();
            assertThat(refusalOf(keyOf(any, new MovedPayment("a", 7)), map)).isEmpty();
            assertThat(refusalOf(keyOf(moved, new MovedPayment("a", 7)), map)).isPresent();

            final String text = new String(stored.bytes().content(), StandardCharsets.ISO_8859_1);
            for (final String former : List.of("}", ",\"number\":7,\"currency\":1}", ",\"serial\":7}")) {
                final Bytes bytes =
                        Bytes.of(text.replace(",\"number\":7}", former).getBytes(StandardCharsets.ISO_8859_1));
                assertThat(ForeignKeys.twinOf(stored, mapOf(List.of(EncodedKey.exactly(bytes))), each -> true))
                        .as(former)
                        .isPresent();
            }
        } finally {
            system.terminate();
        }
    }
}
