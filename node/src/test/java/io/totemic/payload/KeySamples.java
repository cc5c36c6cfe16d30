/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import static java.time.DayOfWeek.FRIDAY;
import static java.time.DayOfWeek.MONDAY;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import io.totemic.PayloadType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.Date;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Each kind of key, drawn from a seed. The bytes of these are frozen in {@code key-bytes.txt}, so add kinds but change
 * none. It needs no library for tests, because projects with other versions of Jackson compile it too.
 */
final class KeySamples {
    /** For the configuration of each actor system that encodes the samples. */
    static final String BINDINGS = """
            pekko.actor.serialization-bindings {
              "io.totemic.payload.KeySamples$AsCbor" = jackson-cbor
              "io.totemic.payload.KeySamples$AsJson" = jackson-json
            }
            """;

    private KeySamples() {}

    record Kind<T>(String name, PayloadType<T> type, Function<Random, T> keys) {
        T key(final long seed) {
            return keys.apply(new Random(new SplittableRandom(seed).nextLong()));
        }
    }

    record Invoice(String customerName, LocalDate dueDate) {}

    record Slot(Instant startsAt, Duration length, Size size, String note, List<String> tags, char[] code) {}

    record Renamed(int first, @JsonProperty("old") int second, int third) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Formatted(@JsonFormat(pattern = "d MMMM uuuu") LocalDate day, String note) {}

    record Box<T>(T content) {}

    record Computing(int amount) {
        public boolean isLarge() {
            return amount > 9;
        }
    }

    record Wrapped(@JsonValue String text) {}

    enum Size {
        SMALL,
        EXTRA_LARGE;

        @Override
        public String toString() {
            return "size " + name().charAt(0);
        }
    }

    sealed interface Id {}

    record Order(int number) implements Id {}

    record Nobody() implements Id {}

    /** Kotlin's {@code object}. */
    static final class Idle implements Id {
        public static final Idle INSTANCE = new Idle();

        private Idle() {}
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes(@JsonSubTypes.Type(value = Circle.class, name = "circle"))
    interface Shape {}

    record Circle(int radius) implements Shape {}

    interface AsCbor {}

    interface AsJson {}

    record Booking(LocalDate day, Size size) implements AsCbor {}

    record Tagged(Set<String> tags) implements AsCbor {}

    record Reading(Instant at, double value) implements AsJson {}

    /** With the accessors that Lombok generates. Jackson takes {@code getXPos} for a further property. */
    static class Column {
        int xPos;

        public int getXPos() {
            return xPos;
        }

        public void setXPos(final int value) {
            xPos = value;
        }
    }

    static final class Cell extends Column {
        int aRow;

        public int getARow() {
            return aRow;
        }

        public void setARow(final int value) {
            aRow = value;
        }
    }

    /** The order of these accessors depends on which class with such names the JVM has loaded first. */
    static final class Tile {
        int uPos;
        int vPos;

        public int getUPos() {
            return uPos;
        }

        public int getVPos() {
            return vPos;
        }

        public void setUPos(final int value) {
            uPos = value;
        }

        public void setVPos(final int value) {
            vPos = value;
        }
    }

    static class Account {
        String zone;
        long number;
    }

    static final class SubAccount extends Account {
        String branchName;
        boolean active;
    }

    @JsonPropertyOrder({"last", "first"})
    static final class Ordered {
        int first;
        int middle;
        int last;
    }

    static final class Created {
        final int low;
        final int high;

        @JsonCreator
        Created(@JsonProperty("high") final int high, @JsonProperty("low") final int low) {
            this.low = low;
            this.high = high;
        }
    }

    static final class Open {
        @JsonAnyGetter
        @JsonAnySetter
        final Map<String, Integer> more = new LinkedHashMap<>();
    }

    @SuppressWarnings("FloatingPointLiteralPrecision") // Java 17 prints these numbers with other digits than Java 25
    static List<Kind<?>> kinds() {
        return List.of(
                kind(String.class, KeySamples::text),
                kind("long-string", new PayloadType<Box<String>>() {}, r -> new Box<>(text(r).repeat(r.nextInt(300)))),
                kind(Integer.class, Random::nextInt),
                kind(Long.class, KeySamples::number),
                kind(Boolean.class, Random::nextBoolean),
                kind(Short.class, r -> (short) r.nextInt()),
                kind(Byte.class, r -> (byte) r.nextInt()),
                kind(Character.class, r -> (char) r.nextInt(0xD000)),
                kind(Double.class, r -> any(r, r.nextDouble(), -0.0, 1.5, Double.NaN, Double.NEGATIVE_INFINITY)),
                kind(Float.class, Random::nextFloat),
                kind(BigDecimal.class, r -> BigDecimal.valueOf(number(r), r.nextInt(7) - 3)),
                kind(BigInteger.class, r -> BigInteger.valueOf(number(r)).pow(3)),
                kind(UUID.class, r -> new UUID(r.nextLong(), r.nextLong())),
                kind(URI.class, r -> URI.create("urn:order:" + r.nextInt())),
                kind(Locale.class, r -> any(r, Locale.GERMANY, Locale.ROOT, Locale.CANADA_FRENCH)),
                kind(Currency.class, r -> Currency.getInstance(any(r, "EUR", "JPY"))),
                kind(Instant.class, r -> time(r).toInstant()),
                kind(Duration.class, r -> Duration.ofMillis(r.nextInt())),
                kind(Period.class, r -> Period.of(r.nextInt(9), r.nextInt(20), -r.nextInt(40))),
                kind(LocalDate.class, KeySamples::day),
                kind(LocalTime.class, r -> time(r).toLocalTime().withNano(0)),
                kind(LocalDateTime.class, r -> time(r).toLocalDateTime().withNano(0)),
                kind(OffsetDateTime.class, r -> time(r).toOffsetDateTime()),
                kind(ZonedDateTime.class, KeySamples::time),
                kind(ZoneId.class, r -> time(r).getZone()),
                kind(YearMonth.class, r -> YearMonth.from(time(r))),
                kind(Year.class, r -> Year.from(time(r))),
                kind(MonthDay.class, r -> MonthDay.from(time(r))),
                kind(Date.class, r -> Date.from(time(r).toInstant())),
                kind(Size.class, r -> any(r, Size.values())),
                kind(byte[].class, r -> BigInteger.valueOf(number(r)).toByteArray()),
                kind(long[].class, r -> new long[] {number(r), number(r)}),
                kind(double[].class, r -> new double[] {r.nextDouble(), Double.NaN}),
                kind(String[].class, r -> new String[] {text(r)}),
                kind(Invoice.class, r -> new Invoice(text(r), day(r))),
                kind(
                        Slot.class,
                        r -> new Slot(
                                time(r).toInstant(),
                                Duration.ofMillis(r.nextInt()),
                                any(r, Size.values()),
                                null,
                                List.of(text(r)),
                                new char[] {'a', 'b'})),
                kind(Renamed.class, r -> new Renamed(r.nextInt(), 2, 3)),
                kind(Formatted.class, r -> new Formatted(day(r), any(r, "a", null))),
                kind(Computing.class, r -> new Computing(r.nextInt(20))),
                kind(Wrapped.class, r -> new Wrapped(text(r))),
                kind(Id.class, KeySamples::id),
                kind(Shape.class, r -> new Circle(r.nextInt())),
                kind(Booking.class, r -> new Booking(day(r), any(r, Size.values()))),
                kind(Reading.class, r -> new Reading(time(r).toInstant(), r.nextInt(99) / 4.0)),
                kind(Column.class, r -> with(new Column(), key -> key.xPos = r.nextInt())),
                kind(Cell.class, r -> with(new Cell(), key -> key.aRow = r.nextInt())),
                kind(SubAccount.class, r -> with(new SubAccount(), key -> key.branchName = text(r))),
                kind(Ordered.class, r -> with(new Ordered(), key -> key.middle = r.nextInt())),
                kind(Created.class, r -> new Created(r.nextInt(), 1)),
                kind("optional", new PayloadType<Optional<Id>>() {}, r -> Optional.ofNullable(any(r, id(r), null))),
                kind("list", new PayloadType<List<Id>>() {}, r -> List.of(id(r), id(r))),
                kind("set", new PayloadType<Set<String>>() {}, KeySamples::texts),
                kind(
                        "enum-set",
                        new PayloadType<Set<DayOfWeek>>() {},
                        r -> any(r, EnumSet.of(MONDAY, FRIDAY), Set.of(FRIDAY, MONDAY))),
                kind("map", new PayloadType<Map<String, Long>>() {}, r -> Map.of("a", number(r), "bb", 2L, "c", 3L)),
                kind("map-by-enum", new PayloadType<Map<Size, Long>>() {}, r -> Map.of(any(r, Size.values()), 1L)),
                kind("map-by-day", new PayloadType<Map<LocalDate, Long>>() {}, r -> Map.of(day(r), 1L)),
                kind(
                        "scala-option",
                        new PayloadType<Box<scala.Option<String>>>() {},
                        r -> new Box<>(scala.Option.apply(text(r)))),
                // The bytes of the following kinds were not the same in all JVMs, or for all equal keys.
                kind("*Tile", PayloadType.of(Tile.class), r -> with(new Tile(), key -> key.vPos = r.nextInt())),
                kind(
                        "*Open",
                        PayloadType.of(Open.class),
                        r -> with(new Open(), key -> texts(r).forEach(name -> key.more.put(name, 1)))),
                kind("*Tagged", PayloadType.of(Tagged.class), r -> new Tagged(texts(r))),
                kind(
                        "*NaN",
                        new PayloadType<List<Double>>() {},
                        r -> List.of(Double.longBitsToDouble(0xFFF8L << 48 | r.nextInt(9)))),
                kind(
                        "*map-by-double",
                        new PayloadType<Map<Double, Long>>() {},
                        r -> Map.of(any(r, 2e23, 2e-3, 1e23), 1L)),
                kind("*Reading", PayloadType.of(Reading.class), r -> new Reading(Instant.EPOCH, any(r, 2e23, 1e23))),
                kind(
                        "*scala-set",
                        new PayloadType<scala.collection.immutable.Set<String>>() {},
                        r -> CollectionConverters.asScala(texts(r)).toSet()));
    }

    private static <T> Kind<T> kind(final Class<T> type, final Function<Random, T> keys) {
        return new Kind<>(type.getSimpleName(), PayloadType.of(type), keys);
    }

    private static <T> Kind<T> kind(final String name, final PayloadType<T> type, final Function<Random, T> keys) {
        return new Kind<>(name, type, keys);
    }

    private static <T> T with(final T key, final Consumer<T> change) {
        change.accept(key);
        return key;
    }

    @SafeVarargs
    private static <T> T any(final Random random, final T... values) {
        return values[random.nextInt(values.length)];
    }

    private static long number(final Random random) {
        return random.nextLong() >> random.nextInt(64);
    }

    private static String text(final Random random) {
        return any(random, "", "é😀", "x" + random.nextInt(), "y" + random.nextInt(9));
    }

    /** {@code Set.of} iterates in another order in each JVM. */
    private static Set<String> texts(final Random random) {
        return Set.of("a", "bb", "c", "d" + random.nextInt(9));
    }

    private static Id id(final Random random) {
        return any(random, new Order(random.nextInt(99)), new Nobody(), Idle.INSTANCE);
    }

    private static LocalDate day(final Random random) {
        return time(random).toLocalDate();
    }

    private static ZonedDateTime time(final Random random) {
        return Instant.ofEpochSecond(1_500_000_000L + random.nextInt(200_000_000), any(random, 0, 120_000_000))
                .atZone(ZoneId.of(any(random, "Europe/Paris", "+01:00", "UTC", "Z")));
    }
}
