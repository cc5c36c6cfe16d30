/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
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
import java.util.Currency;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** Random values of each type that docs/develop/types.md lists for Java. */
final class Samples {
    enum Colour {
        RED,
        GREEN
    }

    sealed interface Shape {}

    record Circle(BigDecimal radius) implements Shape {}

    record Nothing() implements Shape {}

    record Box<T>(T content) {}

    record Primitives(
            boolean flag, byte tiny, short small, char letter, int whole, long wide, float near, double far) {}

    record Times(
            Instant instant,
            LocalDate day,
            LocalTime time,
            LocalDateTime local,
            OffsetDateTime offset,
            ZonedDateTime zoned,
            Duration duration,
            Period period,
            YearMonth month,
            Date date) {}

    record Containers(
            List<Long> list,
            Set<UUID> set,
            Map<Long, BigDecimal> byNumber,
            Map<String, Object> byName,
            Optional<BigInteger> present,
            Optional<String> absent,
            Box<Shape> box) {}

    static final class Ordinary {
        final long[] longs;
        final byte[] digest;
        final double[][] matrix;

        Ordinary(final long[] longs, final byte[] digest, final double[][] matrix) {
            this.longs = longs;
            this.digest = digest;
            this.matrix = matrix;
        }
    }

    private static final List<String> TEXTS = List.of("", "$uuid", "$$", "__proto__", "17", "\0\n\"\\", "grüß 😀");
    private static final double[] ODD = {
        0.0, -0.0, 2.0, 1e21, Double.parseDouble("2e23"), Double.MIN_VALUE, Double.NaN, Double.NEGATIVE_INFINITY
    };

    private final Random random;

    Samples(final long seed) {
        random = new Random(seed);
    }

    /** By the type of the map that stores them. */
    Map<Class<?>, Supplier<?>> all() {
        final Map<Class<?>, Supplier<?>> all = new LinkedHashMap<>();
        all.put(String.class, this::text);
        all.put(Boolean.class, random::nextBoolean);
        all.put(Byte.class, () -> (byte) random.nextInt());
        all.put(Short.class, () -> (short) random.nextInt());
        all.put(Character.class, this::letter);
        all.put(Integer.class, random::nextInt);
        all.put(Long.class, this::wide);
        all.put(Float.class, this::near);
        all.put(Double.class, this::far);
        all.put(byte[].class, this::bytes);
        all.put(Colour.class, () -> Colour.values()[random.nextInt(2)]);
        all.put(BigDecimal.class, this::decimal);
        all.put(BigInteger.class, this::big);
        all.put(UUID.class, this::uuid);
        all.put(URI.class, () -> URI.create("https://host/" + wide()));
        all.put(Locale.class, () -> random.nextBoolean() ? Locale.CANADA_FRENCH : Locale.ROOT);
        all.put(Currency.class, () -> Currency.getInstance("EUR"));
        all.put(Shape.class, this::shape);
        all.put(Primitives.class, this::primitives);
        all.put(Times.class, this::times);
        all.put(Containers.class, this::containers);
        all.put(Ordinary.class, () -> new Ordinary(new long[] {wide()}, bytes(), new double[][] {{far(), far()}, {}}));
        return all;
    }

    private String text() {
        return TEXTS.get(random.nextInt(TEXTS.size()));
    }

    private char letter() {
        return (char) random.nextInt(Character.MIN_SURROGATE);
    }

    private long wide() {
        return random.nextBoolean() ? random.nextLong() >> random.nextInt(64) : (1L << 53) + random.nextInt(-2, 3);
    }

    private float near() {
        return random.nextBoolean() ? (float) far() : Float.intBitsToFloat(random.nextInt());
    }

    private double far() {
        return random.nextBoolean() ? ODD[random.nextInt(ODD.length)] : Double.longBitsToDouble(random.nextLong());
    }

    /** Half of them are as long as a UUID. */
    private byte[] bytes() {
        final byte[] bytes = new byte[random.nextBoolean() ? 16 : random.nextInt(40)];
        random.nextBytes(bytes);
        return bytes;
    }

    private BigInteger big() {
        return new BigInteger(random.nextInt(130), random).multiply(BigInteger.valueOf(random.nextInt(-10, 11)));
    }

    private BigDecimal decimal() {
        return new BigDecimal(big(), random.nextInt(-20, 40));
    }

    private UUID uuid() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    private Shape shape() {
        return random.nextBoolean() ? new Circle(decimal()) : new Nothing();
    }

    private Primitives primitives() {
        final int whole = random.nextInt();
        return new Primitives(whole > 0, (byte) whole, (short) whole, letter(), whole, wide(), near(), far());
    }

    private Times times() {
        final Instant instant = Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000));
        final ZonedDateTime zoned = instant.atZone(ZoneId.of("Europe/Berlin"));
        return new Times(
                instant,
                zoned.toLocalDate(),
                zoned.toLocalTime(),
                zoned.toLocalDateTime(),
                zoned.toOffsetDateTime(),
                zoned,
                Duration.ofNanos(wide()),
                Period.ofDays(random.nextInt()),
                YearMonth.from(zoned),
                Date.from(instant));
    }

    private Containers containers() {
        return new Containers(
                List.of(wide(), wide()),
                Set.of(uuid()),
                Map.of(wide(), decimal()),
                Map.of(text(), far(), "decimal", decimal(), "whole", random.nextInt(), "text", text()),
                Optional.of(big()),
                Optional.empty(),
                new Box<>(shape()));
    }
}
