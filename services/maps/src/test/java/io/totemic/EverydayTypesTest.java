/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import static io.totemic.LoneNode.get;
import static java.time.DayOfWeek.FRIDAY;
import static java.time.DayOfWeek.MONDAY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Snapshot;
import io.totemic.payload.SerializedPayloads;
import io.totemic.replicated.Place;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What was written to a map is what is read, or the write is refused. */
final class EverydayTypesTest {
    private static final long SEED = 43;
    private static final int VALUES_OF_TYPE = 40;

    sealed interface Id {}

    record Order(int number) implements Id {}

    record Customer(int number) implements Id {}

    record Nobody() implements Id {}

    enum Special implements Id {
        NONE
    }

    record Box<T>(T content) {}

    sealed interface Tree<T> {}

    record Leaf<T>(T content) implements Tree<T> {}

    record Fork<T>(Tree<T> left, Tree<T> right) implements Tree<T> {}

    record Flagged(boolean isPaid, String note) {
        public boolean isNoted() {
            return note != null;
        }
    }

    record Shadowed(Integer paid, String name) {
        public boolean isPaid() {
            return paid > 0;
        }

        public String getName() {
            return "Dr " + name;
        }
    }

    sealed interface Named {
        String getName();
    }

    record Person(String name) implements Named {
        @Override
        public String getName() {
            return name;
        }
    }

    /** Equal whatever it contains, like an entity that is compared by its id. */
    static final class Entity {
        final Money price = new Tip();

        @Override
        public boolean equals(final Object other) {
            return other instanceof Entity;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    record Unflagged(boolean isPaid, String note) {}

    /** Without a default constructor. */
    static class Money {
        final int cents;
        final String currency;

        Money(final int cents, final String currency) {
            this.cents = cents;
            this.currency = currency;
        }

        @Override
        public boolean equals(final Object other) {
            return other instanceof Money money && cents == money.cents && currency.equals(money.currency);
        }

        @Override
        public int hashCode() {
            return cents;
        }
    }

    static final class Tip extends Money {
        final String waiter = "Ada";

        Tip() {
            super(1, "EUR");
        }
    }

    /** Random values of a type, as keys and as values, beside a model that knows only {@code equals}. */
    private record Kind<T>(PayloadType<T> type, Function<SplittableRandom, T> values, List<Map.Entry<T, T>> model) {
        ReplicatedMap<T, T> open(final LoneNode node) {
            return ReplicatedMap.open(
                    node.totemic(),
                    type.toString().replace("io.totemic.EverydayTypesTest", ""),
                    MapSettings.of(type, type));
        }

        void write(final LoneNode node, final SplittableRandom random) {
            final ReplicatedMap<T, T> map = open(node);
            final List<CompletionStage<Place>> puts = new ArrayList<>();
            for (int i = 0; i < VALUES_OF_TYPE; i++) {
                final T key = values.apply(random);
                final T value = values.apply(random);
                model.removeIf(entry -> Objects.deepEquals(entry.getKey(), key));
                model.add(Map.entry(key, value));
                puts.add(map.put(key, value));
            }
            puts.forEach(LoneNode::get);
        }

        void check(final LoneNode node) {
            final Snapshot<T, T> map = get(open(node).read());
            assertThat(map.toMap().keySet())
                    .as("%s", type)
                    .containsExactlyInAnyOrderElementsOf(
                            model.stream().map(Map.Entry::getKey).toList());
            model.forEach(
                    entry -> assertThat(map.get(entry.getKey()).orElseThrow().value())
                            .as("%s", type)
                            .isEqualTo(entry.getValue()));
        }
    }

    @TempDir
    private Path directory;

    private static <T> Kind<T> kind(final PayloadType<T> type, final Function<SplittableRandom, T> values) {
        return new Kind<>(type, values, new ArrayList<>());
    }

    private static List<Kind<?>> kinds() {
        return List.of(
                kind(PayloadType.of(String.class), random -> text(random)),
                kind(PayloadType.of(Integer.class), random -> random.nextInt()),
                kind(PayloadType.of(long.class), random -> random.nextLong() >> random.nextInt(64)),
                kind(PayloadType.of(Short.class), random -> (short) random.nextInt()),
                kind(PayloadType.of(Byte.class), random -> (byte) random.nextInt()),
                kind(PayloadType.of(Character.class), random -> (char) random.nextInt(0xD000)),
                kind(PayloadType.of(boolean.class), random -> random.nextBoolean()),
                kind(
                        PayloadType.of(double.class),
                        random -> any(random, random.nextGaussian(), Double.NaN, -0.0, 0.0, Double.NEGATIVE_INFINITY)),
                kind(PayloadType.of(Float.class), random -> random.nextFloat()),
                kind(
                        PayloadType.of(BigDecimal.class),
                        random -> BigDecimal.valueOf(random.nextLong(-3, 3) * 100, random.nextInt(-3, 4))),
                kind(
                        PayloadType.of(BigInteger.class),
                        random -> BigInteger.valueOf(random.nextLong()).pow(3)),
                kind(PayloadType.of(UUID.class), random -> new UUID(random.nextLong(), random.nextLong())),
                kind(PayloadType.of(URI.class), random -> URI.create("urn:order:" + random.nextInt())),
                kind(
                        PayloadType.of(Locale.class),
                        random -> any(random, Locale.GERMANY, Locale.ROOT, Locale.CANADA_FRENCH)),
                kind(PayloadType.of(Currency.class), random -> Currency.getInstance(any(random, "EUR", "JPY"))),
                kind(PayloadType.of(Instant.class), random -> time(random).toInstant()),
                kind(PayloadType.of(Duration.class), random -> Duration.ofNanos(random.nextLong())),
                kind(
                        PayloadType.of(Period.class),
                        random -> Period.of(random.nextInt(9), random.nextInt(20), -random.nextInt(40))),
                kind(PayloadType.of(LocalDate.class), random -> time(random).toLocalDate()),
                kind(PayloadType.of(LocalTime.class), random -> time(random).toLocalTime()),
                kind(PayloadType.of(LocalDateTime.class), random -> time(random).toLocalDateTime()),
                kind(
                        PayloadType.of(OffsetDateTime.class),
                        random -> time(random).toOffsetDateTime()),
                kind(PayloadType.of(ZonedDateTime.class), random -> time(random)),
                kind(PayloadType.of(ZoneId.class), random -> time(random).getZone()),
                kind(PayloadType.of(YearMonth.class), random -> YearMonth.from(time(random))),
                kind(
                        PayloadType.of(Date.class),
                        random -> Date.from(time(random).toInstant())),
                kind(PayloadType.of(DayOfWeek.class), random -> any(random, DayOfWeek.values())),
                kind(PayloadType.of(byte[].class), random -> text(random).getBytes(StandardCharsets.UTF_8)),
                kind(
                        PayloadType.of(long[].class),
                        random -> random.longs(random.nextInt(4)).toArray()),
                kind(PayloadType.of(Order.class), random -> new Order(random.nextInt(9))),
                kind(
                        PayloadType.of(Flagged.class),
                        random -> new Flagged(random.nextBoolean(), any(random, "a", null))),
                kind(PayloadType.of(Id.class), random -> id(random)),
                kind(PayloadType.of(Id[].class), random -> new Id[] {id(random), id(random)}),
                kind(new PayloadType<Box<Id>>() {}, random -> new Box<>(id(random))),
                kind(new PayloadType<Box<Long>>() {}, random -> new Box<>(random.nextLong(9))),
                kind(
                        new PayloadType<Tree<Order>>() {},
                        random -> new Fork<>(new Leaf<>(new Order(random.nextInt())), new Leaf<>(null))),
                kind(
                        new PayloadType<Optional<Id>>() {},
                        random -> random.nextBoolean() ? Optional.empty() : Optional.of(id(random))),
                kind(new PayloadType<List<Id>>() {}, random -> List.of(id(random), id(random))),
                kind(
                        new PayloadType<Set<String>>() {},
                        random -> new LinkedHashSet<>(List.of(any(random, "a", "b"), any(random, "a", "b")))),
                kind(
                        new PayloadType<Box<Set<Id>>>() {},
                        random -> new Box<>(new LinkedHashSet<>(List.of(id(random), id(random))))),
                kind(
                        new PayloadType<Set<DayOfWeek>>() {},
                        random ->
                                any(random, EnumSet.of(MONDAY, FRIDAY), new LinkedHashSet<>(List.of(FRIDAY, MONDAY)))),
                kind(
                        new PayloadType<Map<String, Id>>() {},
                        random -> shuffled(random, Map.of("a", id(random), "b", Special.NONE))),
                kind(
                        new PayloadType<Map<LocalDate, List<Long>>>() {},
                        random -> Map.of(time(random).toLocalDate(), List.of(1L))),
                kind(PayloadType.of(Shadowed.class), random -> new Shadowed(random.nextInt(), "a")),
                kind(new PayloadType<Map<ZonedDateTime, Long>>() {}, random -> Map.of(time(random), 1L)),
                kind(PayloadType.of(Money.class), random -> new Money(random.nextInt(9), "EUR")),
                kind(PayloadType.of(Place.class), random -> new Place(random.nextLong(), random.nextLong())));
    }

    @SafeVarargs
    private static <T> T any(final SplittableRandom random, final T... values) {
        return values[random.nextInt(values.length)];
    }

    private static String text(final SplittableRandom random) {
        return any(random, "", "\0", "é😀", "pekko://stored/", "x" + random.nextInt());
    }

    private static Id id(final SplittableRandom random) {
        return any(random, new Order(random.nextInt(2)), new Customer(random.nextInt(2)), new Nobody(), Special.NONE);
    }

    private static ZonedDateTime time(final SplittableRandom random) {
        // Also the hour that occurs twice when summer time ends.
        return any(
                        random,
                        Instant.parse("2026-10-25T00:30:00Z"),
                        Instant.parse("2026-10-25T01:30:00Z"),
                        Instant.EPOCH.plusNanos(random.nextLong(Long.MAX_VALUE)))
                .atZone(ZoneId.of(any(random, "Europe/Paris", "Europe/Berlin", "+01:00", "UTC", "Z")));
    }

    private static <V> Map<String, V> shuffled(final SplittableRandom random, final Map<String, V> map) {
        return random.nextBoolean() ? new TreeMap<>(map) : new TreeMap<>(map).descendingMap();
    }

    @Tag("full")
    @Test
    void shouldComeBackEqualAfterARestart() throws Exception {
        final List<Kind<?>> kinds = kinds();
        final SplittableRandom random = new SplittableRandom(SEED);
        try (LoneNode node = new LoneNode(directory)) {
            assertThat(kinds).allSatisfy(kind -> kind.write(node, random));
        }
        try (LoneNode node = new LoneNode(directory)) {
            kinds.forEach(kind -> kind.check(node));
        }
    }

    @Test
    void shouldRefuseWhatWouldNotComeBack() throws Exception {
        try (LoneNode node = new LoneNode(directory)) {
            assertRefused(node, PayloadType.of(Money.class), new Tip(), "Tip comes back as");
            assertRefused(node, new PayloadType<Box<Money>>() {}, new Box<>(new Tip()), "in content, ");
            assertRefused(node, new PayloadType<List<?>>() {}, List.of(new Order(1)), "PayloadType");
            assertRefused(
                    node, new PayloadType<Box<Object>>() {}, new Box<>(1L), "Long comes back as java.lang.Integer");
            assertRefused(node, new PayloadType<Supplier<String>>() {}, () -> "", "sealed interface");
            assertRefused(node, new PayloadType<Map<Order, Long>>() {}, Map.of(new Order(1), 1L), "Key deserializer");
            assertRefused(node, PayloadType.of(Entity.class), new Entity(), "in price, ");
            assertRefused(
                    node,
                    new PayloadType<SortedSet<Long>>() {},
                    new TreeSet<>(Comparator.reverseOrder()),
                    "comparator");
            assertRefused(node, PayloadType.of(String.class), "\uD800", "surrogate");
        }
    }

    private static <T> void assertRefused(
            final LoneNode node, final PayloadType<T> type, final T value, final String why) {
        try (ReplicatedMap<String, T> values =
                        ReplicatedMap.open(node.totemic(), "values", MapSettings.ofInMemory(String.class, type));
                ReplicatedMap<T, T> keys =
                        ReplicatedMap.open(node.totemic(), "keys", MapSettings.ofInMemory(type, type))) {
            assertThatThrownBy(() -> get(values.put("a", value))).hasMessageContainingAll("REFUSED", why);
            assertThatThrownBy(() -> get(keys.get(value))).hasMessageContainingAll("REFUSED", why);
        }
    }

    @Test
    void shouldShareNothingMutable() throws Exception {
        try (LoneNode node = new LoneNode(directory)) {
            final ReplicatedMap<byte[], byte[]> map = ReplicatedMap.open(
                    node.totemic(), "bytes", MapSettings.ofInMemory(PayloadCodec.BYTES, PayloadCodec.BYTES));
            final byte[] buffer = {1};
            final CompletionStage<Place> put = map.put(buffer, buffer);
            buffer[0] = 2;
            get(put);
            map.local().forEach((key, entry) -> {
                key[0] = 3;
                entry.value()[0] = 3;
            });
            assertThat(get(map.get(new byte[] {1})).orElseThrow().value()).containsExactly(1);
        }
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldKeepTheBytesOfKeys() throws Exception {
        try (LoneNode node = new LoneNode(directory)) {
            final Totemic totemic = node.totemic();
            final var named = (SerializedPayloads<Named>) totemic.codecOf(Named.class);
            assertThat(named.formerKey(new Person("a"), named.encodeKey(new Person("a"))))
                    .isPresent();
            final var ids = (SerializedPayloads<Id>) totemic.codecOf(Id.class);
            assertThat(ids.formerKey(new Order(1), ids.encodeKey(new Order(1)))).isEmpty();
            assertThat(totemic.codecOf(Flagged.class).encode(new Flagged(true, "a")))
                    .isEqualTo(totemic.codecOf(Unflagged.class).encode(new Unflagged(true, "a")));
            assertThat(totemic.codecOf(Id.class).encode(new Order(1)))
                    .asHexString()
                    .isEqualTo("019F654F72646572BF666E756D62657201FFFF");
        }
    }

    /** The files are from a build that wrote {@code isNoted()} into keys. Never write them again. */
    @Test
    void shouldFindEntriesUnderTheFormerBytesOfTheirKeys() throws Exception {
        final Path stored = Path.of("src/test/resources/former-keys");
        try (Stream<Path> files = Files.walk(stored)) {
            for (final Path file : files.skip(1).toList()) {
                Files.copy(file, directory.resolve(stored.relativize(file)));
            }
        }
        try (LoneNode node = new LoneNode(directory)) {
            final ReplicatedMap<Flagged, Integer> map =
                    ReplicatedMap.open(node.totemic(), "flags", MapSettings.of(Flagged.class, Integer.class));
            final Flagged key = new Flagged(true, "a");
            assertThat(get(map.putIfAbsent(key, 5)).orElseThrow().value()).isEqualTo(1);
            assertThat(get(map.update(key, before -> before.orElseThrow() + 1)).value())
                    .isEqualTo(2);
            map.remove(key);
            map.put(key, 3);
            assertThat(get(map.putIfAbsent(key, 5)).orElseThrow().value()).isEqualTo(3);
            assertThat(map.local().size()).isEqualTo(1);
        }
    }
}
