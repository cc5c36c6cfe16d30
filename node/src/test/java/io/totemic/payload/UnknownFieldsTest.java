/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import io.totemic.PayloadType;
import io.totemic.UnsendableMessageException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.serialization.jackson.JacksonMigration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** An older class rewrites what a newer one has stored. */
final class UnknownFieldsTest {
    private static final ActorSystem<Void> SYSTEM = PrintKeys.system("pekko.serialization.jackson.migrations { \""
            + Migrated.class.getName() + "\" = \"" + Second.class.getName() + "\" }");

    record Line(String id, long count) {}

    record NewLine(String id, long count, String note) {}

    record Order(long total, List<Line> lines, Map<String, Line> byName, Optional<Line> gift) {}

    record NewOrder(
            long total, long reserved, List<NewLine> lines, Map<String, NewLine> byName, Optional<NewLine> gift) {}

    @AfterAll
    static void terminate() {
        SYSTEM.terminate();
    }

    private static <T> SerializedPayloads<T> codec(final Class<T> type) {
        return new SerializedPayloads<>(SYSTEM, PayloadType.of(type));
    }

    private static <T> byte[] rewrite(final byte[] stored, final SerializedPayloads<T> old, final UnaryOperator<T> by) {
        final UnknownFields<T> fields = old.unknownFields().orElseThrow();
        final byte[] written = old.encode(by.apply(fields.read(stored)));
        return fields.haveBeenMet() ? fields.carryOver(stored, written) : written;
    }

    private static <N, T> N rewrite(final Class<N> type, final N value, final Class<T> old, final UnaryOperator<T> by) {
        final SerializedPayloads<N> newer = codec(type);
        return newer.decode(rewrite(newer.encode(value), codec(old), by));
    }

    private static void assertRefused(final ThrowingCallable call, final String... names) {
        assertThatThrownBy(call).isInstanceOf(UnsendableMessageException.class).hasMessageContainingAll(names);
    }

    /** Each line has a note of its own, so a note that is lost or misplaced shows. */
    @Test
    void shouldKeepEachFieldWithItsObjectOrRefuseWhateverTheFunctionDoes() {
        final SerializedPayloads<NewOrder> newer = codec(NewOrder.class);
        final SerializedPayloads<Order> older = codec(Order.class);
        int refused = 0;
        for (int seed = 0; seed < 1_000; seed++) {
            final Random random = new Random(seed * 7_919L);
            final byte[] stored = newer.encode(draw(random));
            assertThat(rewrite(stored, older, order -> order))
                    .as("seed %s", seed)
                    .hasSameSizeAs(stored);
            final List<Order> wanted = new ArrayList<>();
            final int edit = random.nextInt(10);
            try {
                final byte[] result = rewrite(stored, older, order -> {
                    wanted.add(edited(order, edit, random));
                    return wanted.get(0);
                });
                final NewOrder after = newer.decode(result);
                assertThat(older.decode(result)).as("seed %s", seed).isEqualTo(wanted.get(0));
                assertThat(after.reserved()).as("seed %s", seed).isEqualTo(300);
                assertThat(Stream.of(after.lines().stream(), after.byName().values().stream(), after.gift().stream())
                                .flatMap(lines -> lines))
                        .as("seed %s", seed)
                        .allMatch(line -> line.id().equals("new")
                                ? line.note() == null
                                : ("of " + line.id()).equals(line.note()));
            } catch (final UnsendableMessageException refusal) {
                assertThat(edit).as("seed %s: %s", seed, refusal).isGreaterThan(5);
                assertThat(refusal).hasMessageContaining(".note");
                refused++;
            }
        }
        assertThat(refused).isBetween(100, 400);
    }

    @Test
    void shouldGiveNoFieldToAnElementThatReplacesASimilarOne() {
        final List<NewLine> lines = List.of(new NewLine("x", 1, "of x"), new NewLine("y", 2, "of y"));
        final NewOrder stored = new NewOrder(0, 0, lines, Map.of(), Optional.empty());
        final Order swapped = new Order(0, List.of(new Line("z", 1), new Line("y", 2)), Map.of(), Optional.empty());

        assertRefused(() -> rewrite(NewOrder.class, stored, Order.class, order -> swapped), "lines[0].note");
    }

    private static NewOrder draw(final Random random) {
        final List<NewLine> lines = IntStream.range(0, 4 + random.nextInt(5))
                .mapToObj(i -> new NewLine("line " + i, random.nextInt(3), "of line " + i))
                .toList();
        return new NewOrder(
                random.nextLong(),
                300,
                lines.subList(3, lines.size()),
                Map.of("a", lines.get(0), "b", lines.get(1)),
                Optional.of(lines.get(2)).filter(line -> random.nextBoolean()));
    }

    /** The edits up to 5 leave no doubt. */
    private static Order edited(final Order order, final int edit, final Random random) {
        final List<Line> lines = new ArrayList<>(order.lines());
        final Map<String, Line> byName = new HashMap<>(order.byName());
        final UnaryOperator<Line> more = line -> new Line(line.id(), line.count() + 1);
        final int at = random.nextInt(lines.size());
        switch (edit) {
            case 0 -> lines.set(at, more.apply(lines.get(at)));
            case 1 -> lines.add(at, new Line("new", 0));
            case 2 -> lines.remove(at);
            case 3 -> Collections.shuffle(lines, random);
            case 4 -> byName.replaceAll((name, line) -> more.apply(line));
            case 5 -> byName.remove("a");
            case 6 -> byName.put("a", byName.put("b", byName.get("a")));
            case 7 -> byName.put("c", more.apply(lines.remove(at)));
            case 8 -> lines.replaceAll(more);
            default -> {
                lines.replaceAll(line -> new Line(line.id(), random.nextInt(3)));
                Collections.shuffle(lines, random);
            }
        }
        return new Order(order.total() + 1, lines, byName, order.gift().map(more));
    }

    record Rich(
            float single,
            String id,
            double wide,
            BigDecimal price,
            BigInteger huge,
            UUID token,
            Instant at,
            Map<Integer, List<Long>> byNumber,
            long count,
            String none) {}

    private static Rich rich(final long count) {
        return new Rich(
                0.1f,
                "a",
                -0.0,
                new BigDecimal("1.50"),
                BigInteger.TEN.pow(30).negate(),
                new UUID(1, 2),
                Instant.EPOCH,
                Map.of(-7, List.of(1L, Long.MIN_VALUE)),
                count,
                null);
    }

    @Test
    void shouldWriteTheBytesThatTheNewerClassWouldHaveWritten() {
        assertThat(rewrite(codec(Rich.class).encode(rich(1)), codec(Line.class), line -> new Line("a", 2)))
                .isEqualTo(codec(Rich.class).encode(rich(2)));
    }

    @Test
    void shouldLeaveAValueWithoutUnknownFieldsAlone() {
        final SerializedPayloads<Line> codec = codec(Line.class);
        final UnknownFields<Line> fields = codec.unknownFields().orElseThrow();
        final byte[] stored = codec.encode(new Line("a", 1));
        final byte[] written = codec.encode(new Line("a", 2));

        assertThat(fields.read(stored)).isEqualTo(new Line("a", 1));
        assertThat(fields.haveBeenMet()).isFalse();
        assertThat(fields.carryOver(stored, written)).isSameAs(written);
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Tolerant(String id, long count) {}

    @JsonIgnoreProperties(value = "note", ignoreUnknown = true)
    record Dropping(String id, long count, boolean isAdded) {}

    record Renamed(String id, long number) {}

    record Aliased(String id, @JsonAlias("count") long number) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Sparse(String id, long count, String remark) {}

    @Test
    void shouldDropOnlyAFieldThatTheClassNames() {
        final NewLine line = new NewLine("a", 1, "note");

        assertThat(rewrite(NewLine.class, line, Tolerant.class, old -> old)).isEqualTo(line);
        assertThat(rewrite(NewLine.class, line, Dropping.class, old -> old)).isEqualTo(new NewLine("a", 1, null));
        assertThat(rewrite(NewLine.class, line, Sparse.class, old -> new Sparse("a", 1, "b")))
                .isEqualTo(line);
    }

    @Test
    void shouldRefuseWhatMayBeARenamedField() {
        final NewLine line = new NewLine("a", 500, "note");

        assertRefused(() -> rewrite(NewLine.class, line, Renamed.class, old -> old), "count", "number");
        final byte[] aliased =
                rewrite(codec(NewLine.class).encode(line), codec(Aliased.class), old -> new Aliased("a", 501));
        assertThat(PayloadJson.toText(aliased, false)).contains("{\"id\":\"a\",\"number\":501,\"note\":\"note\"}");
    }

    record Bag(Set<Line> lines) {}

    record NewBag(Set<NewLine> lines) {}

    @Test
    void shouldRefuseASetWhoseElementsDifferOnlyInUnknownFields() {
        final NewBag twins = new NewBag(Set.of(new NewLine("a", 1, "x"), new NewLine("a", 1, "y")));
        final NewBag others = new NewBag(Set.of(new NewLine("a", 1, "x"), new NewLine("b", 1, "y")));

        assertRefused(() -> rewrite(NewBag.class, twins, Bag.class, old -> old), "lines[0].note");
        assertThat(rewrite(NewBag.class, others, Bag.class, old -> old)).isEqualTo(others);
    }

    sealed interface State {}

    record Open(long count) implements State {}

    record Paid(long count) implements State {}

    sealed interface NewState {}

    @JsonTypeName("Open")
    record NewOpen(long count, String note) implements NewState {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes({@JsonSubTypes.Type(Card.class), @JsonSubTypes.Type(Cash.class)})
    interface Payment {}

    @JsonTypeName("card")
    record Card(long count) implements Payment {}

    record Cash(long count) implements Payment {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonTypeName("card")
    record NewCard(long count, String note) {}

    @Test
    void shouldKeepAFieldWithinItsCaseAndRefuseAnotherCase() {
        final NewState open = new NewOpen(1, "x");
        final NewCard card = new NewCard(1, "x");

        assertThat(rewrite(NewState.class, open, State.class, old -> new Open(2)))
                .isEqualTo(new NewOpen(2, "x"));
        assertRefused(() -> rewrite(NewState.class, open, State.class, old -> new Paid(1)), "note");
        assertThat(rewrite(NewCard.class, card, Payment.class, old -> new Card(2)))
                .isEqualTo(new NewCard(2, "x"));
        assertRefused(() -> rewrite(NewCard.class, card, Payment.class, old -> new Cash(1)), "note", "another class");
    }

    static final class Count {
        long count;
    }

    static final class Unwrapping {
        String id;

        @JsonUnwrapped
        Count inner = new Count();
    }

    @Test
    void shouldFindAFieldThatJacksonSkipsWithoutAReport() {
        assertThat(rewrite(NewLine.class, new NewLine("a", 1, "x"), Unwrapping.class, old -> {
                    old.inner.count++;
                    return old;
                }))
                .isEqualTo(new NewLine("a", 2, "x"));
    }

    record Longer(String name, List<String> tags, int retries, String note) {}

    record Other(String name, String note) {}

    @Test
    void shouldKeepAFieldThatADataClassOfKotlinLacks() {
        final Longer longer = new Longer("a", List.of(), 1, "x");

        assertThat(rewrite(
                        Longer.class,
                        longer,
                        KotlinShapesTest.After.class,
                        old -> new KotlinShapesTest.After("b", List.of(), 2)))
                .isEqualTo(new Longer("b", List.of(), 2, "x"));
        assertRefused(
                () -> rewrite(Other.class, new Other("a", "x"), KotlinShapesTest.After.class, old -> old),
                "note",
                "tags");
    }

    record Json(String id, long count) implements KeySamples.AsJson {}

    record NewJson(String id, long count, BigDecimal price) implements KeySamples.AsJson {}

    record Cbor(String id, long count) implements KeySamples.AsCbor {}

    record NewCbor(String id, long count, BigDecimal price) implements KeySamples.AsCbor {}

    record Migrated(String id, long count) implements KeySamples.AsCbor {}

    public static final class Second extends JacksonMigration {
        @Override
        public int currentVersion() {
            return 2;
        }

        @Override
        public int supportedForwardVersion() {
            return 3;
        }

        @Override
        public JsonNode transform(final int fromVersion, final JsonNode json) {
            return json;
        }
    }

    /** Both releases have a class of one name, which one JVM cannot have. */
    private static byte[] named(final String manifest, final byte[] payload) {
        final Envelope envelope = Envelope.read(ByteBuffer.wrap(payload).position(1));
        return new Envelope(envelope.serializer(), manifest, envelope.content()).toPayload();
    }

    @Test
    void shouldKeepAFieldOfAClassThatIsBoundToJackson() {
        final BigDecimal price = new BigDecimal("1.50");
        for (final String id : List.of("short", "compressed".repeat(5_000))) {
            final byte[] json = named(Json.class.getName(), codec(NewJson.class).encode(new NewJson(id, 1, price)));
            assertThat(named(NewJson.class.getName(), rewrite(json, codec(Json.class), old -> new Json(id, 2))))
                    .isEqualTo(codec(NewJson.class).encode(new NewJson(id, 2, price)));
        }
        final byte[] cbor = named(Cbor.class.getName(), codec(NewCbor.class).encode(new NewCbor("a", 1, price)));
        assertThat(named(NewCbor.class.getName(), rewrite(cbor, codec(Cbor.class), old -> new Cbor("a", 2))))
                .isEqualTo(codec(NewCbor.class).encode(new NewCbor("a", 2, price)));
    }

    @Test
    void shouldLeaveAnOlderVersionToItsMigrationAndRefuseALaterOne() {
        final SerializedPayloads<Migrated> codec = codec(Migrated.class);
        final byte[] stored = codec(NewCbor.class).encode(new NewCbor("a", 1, BigDecimal.ONE));
        final String name = Migrated.class.getName();

        assertThat(rewrite(named(name + "#1", stored), codec, old -> old))
                .isEqualTo(codec.encode(new Migrated("a", 1)));
        assertRefused(() -> rewrite(named(name + "#3", stored), codec, old -> old), "later version");
    }
}
