/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.PayloadType;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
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
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The same random calls go to {@code asMap()} and to a {@link ConcurrentHashMap}, and must have the same results.
 *
 * <p>Each type has a few values that differ as little as possible, and each use gets a new object. The model holds the
 * numbers of those values, so it compares by content also where a type has no {@code equals}.
 */
@Tag("slow")
final class ViewAgainstJdkTest {
    private static final long SEED = 55;
    private static final int CALLS_OF_TYPE = 250;
    private static final int VALUES = 4;
    private static final Instant NOW = Instant.parse("2026-10-25T00:30:00.100Z");

    record Claim(String owner, Date renewed) {}

    record Blob(String name, byte[] content) {}

    sealed interface Shape {}

    record Circle(int size) implements Shape {}

    record Square(int size) implements Shape {}

    /** Without {@code equals}. */
    static final class Bean {
        private Date since;
        private Set<String> tags;

        public Date getSince() {
            return since;
        }

        public void setSince(final Date value) {
            since = value;
        }

        public Set<String> getTags() {
            return tags;
        }

        public void setTags(final Set<String> value) {
            tags = value;
        }

        static Bean of(final int number, final boolean isReversed) {
            final Bean bean = new Bean();
            bean.setSince(date(number));
            bean.setTags(new LinkedHashSet<>(isReversed ? List.of("b", "a") : List.of("a", "b")));
            return bean;
        }
    }

    /** {@code content} gives something with {@code equals}. */
    private record Kind<T>(PayloadType<T> type, IntFunction<T> values, Function<T, Object> content) {
        T of(final Integer number) {
            return number == null ? null : values.apply(number);
        }

        Integer numberOf(final T value) {
            return value == null
                    ? null
                    : IntStream.range(0, VALUES)
                            .filter(i -> Objects.deepEquals(content.apply(of(i)), content.apply(value)))
                            .boxed()
                            .findFirst()
                            .orElseThrow();
        }
    }

    private static <T> Kind<T> kind(final Class<T> type, final IntFunction<T> values) {
        return kind(type, values, value -> value);
    }

    private static <T> Kind<T> kind(
            final Class<T> type, final IntFunction<T> values, final Function<T, Object> content) {
        return new Kind<>(PayloadType.of(type), values, content);
    }

    private static <T> Kind<T> kind(final PayloadType<T> type, final IntFunction<T> values) {
        return new Kind<>(type, values, value -> value);
    }

    private static Date date(final int number) {
        return Date.from(NOW.plusMillis(number));
    }

    @SuppressWarnings("JdkObsolete") // applications still store StringBuffer
    private static List<Kind<?>> kinds(final SplittableRandom random) {
        return List.of(
                kind(String.class, i -> List.of("", " ", "é", "e\u0301").get(i)),
                kind(Integer.class, i -> i),
                kind(Long.class, i -> (1L << 53) + i),
                kind(Short.class, i -> (short) i),
                kind(Character.class, i -> "aAbB".charAt(i)),
                kind(
                        Double.class,
                        i -> List.of(0.0, -0.0, Double.NaN, Double.MIN_VALUE).get(i)),
                kind(Float.class, i -> 1f + i * Math.ulp(1f)),
                kind(BigDecimal.class, i -> BigDecimal.ONE.setScale(i)),
                kind(BigInteger.class, i -> BigInteger.TEN.pow(30).add(BigInteger.valueOf(i))),
                kind(UUID.class, i -> new UUID(0, i)),
                kind(URI.class, i -> URI.create("urn:order:" + i)),
                kind(
                        Locale.class,
                        i -> List.of(Locale.GERMAN, Locale.GERMANY, Locale.ROOT, Locale.UK)
                                .get(i)),
                kind(
                        Currency.class,
                        i -> Currency.getInstance(
                                List.of("EUR", "USD", "JPY", "CHF").get(i))),
                kind(DayOfWeek.class, i -> DayOfWeek.of(1 + i)),
                kind(Date.class, i -> date(i)),
                kind(Instant.class, NOW::plusNanos),
                kind(Duration.class, Duration::ofNanos),
                kind(Period.class, i -> Period.of(i, 36 - 12 * i, 0)),
                kind(LocalDate.class, i -> LocalDate.of(2026, 1, 1 + i)),
                kind(LocalTime.class, LocalTime.NOON::plusNanos),
                kind(LocalDateTime.class, i -> LocalDateTime.ofInstant(NOW.plusNanos(i), ZoneOffset.UTC)),
                kind(OffsetDateTime.class, i -> NOW.atOffset(ZoneOffset.ofHours(i))),
                kind(
                        ZonedDateTime.class,
                        i -> NOW.atZone(ZoneId.of(List.of("Europe/Paris", "Europe/Berlin", "+02:00", "UTC")
                                .get(i)))),
                kind(YearMonth.class, i -> YearMonth.of(2026, 1 + i)),
                kind(byte[].class, i -> new byte[i]),
                kind(int[].class, i -> new int[] {1, i}),
                kind(double[].class, i -> new double[] {1 + i * Math.ulp(1.0)}),
                kind(char[].class, i -> new char[] {'a', (char) ('a' + i)}),
                kind(
                        String[].class,
                        i -> List.of(
                                        new String[] {"a, b"},
                                        new String[] {"a", "b"},
                                        new String[] {"null"},
                                        new String[] {null})
                                .get(i)),
                kind(Date[].class, i -> new Date[] {date(i)}),
                kind(ByteBuffer.class, i -> ByteBuffer.wrap(new byte[] {1, (byte) i})),
                kind(StringBuilder.class, i -> new StringBuilder("text ").append(i), StringBuilder::toString),
                kind(StringBuffer.class, i -> new StringBuffer("text ").append(i), StringBuffer::toString),
                kind(AtomicLong.class, AtomicLong::new, AtomicLong::get),
                kind(Claim.class, i -> new Claim("ada", date(i))),
                kind(Blob.class, i -> new Blob("a", new byte[] {(byte) i}), Blob::content),
                kind(Shape.class, i -> i % 2 == 0 ? new Circle(i / 2) : new Square(i / 2)),
                kind(Bean.class, i -> Bean.of(i, random.nextBoolean()), Bean::getSince),
                kind(new PayloadType<List<Date>>() {}, i -> List.of(date(i / 2), date(i % 2))),
                kind(
                        new PayloadType<Set<Integer>>() {},
                        i -> new LinkedHashSet<>(random.nextBoolean() ? List.of(i, 9) : List.of(9, i))),
                kind(new PayloadType<Map<String, Date>>() {}, i -> Map.of("a", date(i))),
                kind(new PayloadType<Optional<Date>>() {}, i -> i == 0 ? Optional.empty() : Optional.of(date(i))),
                new Kind<>(
                        new PayloadType<List<byte[]>>() {}, i -> List.of(new byte[] {(byte) i}), list -> list.get(0)));
    }

    @Test
    void shouldGiveTheResultsOfConcurrentHashMap() {
        final SplittableRandom random = new SplittableRandom(SEED);
        try (EmbeddedNode node = EmbeddedNode.startAlone()) {
            assertThat(kinds(random)).hasSizeGreaterThan(30).allSatisfy(kind -> compare(node, kind, random));
        }
    }

    private static <T> void compare(final EmbeddedNode node, final Kind<T> kind, final SplittableRandom random) {
        final ConcurrentMap<T, T> map = ReplicatedMap.open(
                        node.totemic(), "map " + random.nextLong(), MapSettings.ofInMemory(kind.type, kind.type))
                .asMap();
        final ConcurrentMap<Integer, Integer> model = new ConcurrentHashMap<>();
        final Kind<Integer> numbers = kind(Integer.class, i -> i);
        for (int i = 0; i < CALLS_OF_TYPE; i++) {
            final Call call = new Call(
                    Method.values()[random.nextInt(Method.values().length)],
                    random.nextInt(VALUES),
                    random.nextInt(VALUES),
                    random.nextInt(VALUES));
            final String what = kind.type + ": " + call + " on " + model;
            assertThat(call.on(map, kind)).as(what).isEqualTo(call.on(model, numbers));
            final Map<Integer, Integer> entries = new HashMap<>();
            map.forEach((key, value) -> assertThat(entries.put(kind.numberOf(key), kind.numberOf(value)))
                    .as(what)
                    .isNull());
            assertThat(entries).as(what).isEqualTo(model);
        }
    }

    private enum Method {
        GET,
        CONTAINS_KEY,
        CONTAINS_VALUE,
        CONTAINS_ENTRY,
        SIZE,
        PUT,
        PUT_IF_ABSENT,
        PUT_ALL,
        REPLACE,
        REPLACE_IF_SAME,
        REPLACE_ALL,
        REMOVE,
        REMOVE_IF_SAME,
        REMOVE_KEY,
        REMOVE_ENTRY,
        REMOVE_IF,
        REMOVE_ALL_KEYS,
        REMOVE_ALL_VALUES,
        REMOVE_ALL_ENTRIES,
        RETAIN_KEYS,
        RETAIN_VALUES,
        COMPUTE,
        COMPUTE_IF_ABSENT,
        COMPUTE_IF_PRESENT,
        MERGE
    }

    private record Call(Method method, int key, int value, int other) {
        /** The result, with numbers in place of values. */
        <T> Object on(final ConcurrentMap<T, T> map, final Kind<T> kind) {
            final T k = kind.of(key);
            final T v = kind.of(value);
            final T o = kind.of(other);
            final BiFunction<T, T, T> function = (first, second) -> {
                final int sum = kind.numberOf(first) + Objects.requireNonNullElse(kind.numberOf(second), value);
                return sum == other ? null : kind.of(sum % VALUES);
            };
            return switch (method) {
                case GET -> kind.numberOf(map.get(k));
                case CONTAINS_KEY -> map.containsKey(k);
                case CONTAINS_VALUE -> map.containsValue(v);
                case CONTAINS_ENTRY -> map.entrySet().contains(Map.entry(k, v));
                case SIZE -> map.size();
                case PUT -> kind.numberOf(map.put(k, v));
                case PUT_IF_ABSENT -> kind.numberOf(map.putIfAbsent(k, v));
                case PUT_ALL -> {
                    map.putAll(Map.of(k, v, kind.of((key + 1) % VALUES), o));
                    yield null;
                }
                case REPLACE -> kind.numberOf(map.replace(k, v));
                case REPLACE_IF_SAME -> map.replace(k, v, o);
                case REPLACE_ALL -> {
                    map.replaceAll((each, before) -> kind.of((kind.numberOf(before) + other) % VALUES));
                    yield null;
                }
                case REMOVE -> kind.numberOf(map.remove(k));
                case REMOVE_IF_SAME -> map.remove(k, v);
                case REMOVE_KEY -> map.keySet().remove(k);
                case REMOVE_ENTRY -> map.entrySet().remove(Map.entry(k, v));
                case REMOVE_IF -> map.values().removeIf(each -> kind.numberOf(each) == value);
                case REMOVE_ALL_KEYS -> map.keySet().removeAll(List.of(k, o));
                case REMOVE_ALL_VALUES -> map.values().removeAll(List.of(v));
                case REMOVE_ALL_ENTRIES -> map.entrySet().removeAll(List.of(Map.entry(k, v), Map.entry(o, v)));
                case RETAIN_KEYS -> map.keySet().retainAll(List.of(k, v, o));
                case RETAIN_VALUES -> map.values().retainAll(List.of(k, v, o));
                case COMPUTE -> kind.numberOf(map.compute(k, function));
                case COMPUTE_IF_ABSENT -> kind.numberOf(map.computeIfAbsent(k, same -> function.apply(same, v)));
                case COMPUTE_IF_PRESENT -> kind.numberOf(map.computeIfPresent(k, function));
                case MERGE -> kind.numberOf(map.merge(k, v, function));
            };
        }
    }
}
