/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.UnsendableMessageException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import scala.Option;
import scala.Tuple2;
import scala.collection.immutable.Map;
import scala.collection.immutable.Seq;
import scala.collection.immutable.Set;
import scala.jdk.javaapi.CollectionConverters;

/** The records have the signatures that Scala compiles, in which a primitive type argument is {@code Object}. */
final class ScalaContainersTest {

    private static final Option<Object> OPTION = Option.empty();
    private static final Map<Object, Object> MAP = new Map.Map1<>("key", "value");
    private static final Seq<Object> SEQ =
            CollectionConverters.asScala(List.<Object>of()).toList();
    private static final Set<Object> SET = new Set.Set1<>("element");
    private static final Tuple2<Object, Object> PAIR = new Tuple2<>("first", "second");

    record Erased(
            Option<Object> option,
            Map<Object, Object> map,
            Seq<Object> seq,
            Set<Object> set,
            Tuple2<Object, Object> pair) {}

    record Boxed(Option<Long> option, Map<Integer, Character> map) {}

    private static <T> T copy(final Class<T> type, final T value) {
        final PayloadCodec<T> codec = PlainPayloads.codecOf(PayloadType.of(type));
        return codec.decode(codec.encode(value));
    }

    /** The element in each kind of container in turn. */
    private static Stream<Erased> around(final Object element) {
        final Seq<Object> one = CollectionConverters.asScala(List.of(element)).toVector();
        return Stream.of(
                new Erased(Option.apply(element), MAP, SEQ, SET, PAIR),
                new Erased(OPTION, new Map.Map1<>("key", element), SEQ, SET, PAIR),
                new Erased(OPTION, MAP, one, SET, PAIR),
                new Erased(OPTION, MAP, SEQ, new Set.Set1<>(element), PAIR),
                new Erased(OPTION, MAP, SEQ, SET, new Tuple2<>("first", element)));
    }

    @Test
    void shouldRefuseWhatWouldComeBackAsAnotherType() {
        final Stream<Erased> changed = Stream.<Object>of(5L, (short) 5, 'x').flatMap(ScalaContainersTest::around);
        final Erased shelves = new Erased(OPTION, new Map.Map1<>(1, "tea"), SEQ, SET, PAIR);

        assertThat(Stream.concat(changed, Stream.of(shelves)))
                .allSatisfy(value -> assertThatThrownBy(() -> copy(Erased.class, value))
                        .isInstanceOf(UnsendableMessageException.class)
                        .hasMessageContainingAll("comes back as", "Scala erases"));
    }

    @Test
    void shouldKeepWhatComesBackAsItWas() {
        assertThat(Stream.<Object>of(5, 5_000_000_000L, 1.5f, 1.5, true, "tea").flatMap(ScalaContainersTest::around))
                .allSatisfy(value -> assertThat(copy(Erased.class, value)).isEqualTo(value));

        final Boxed boxed = copy(Boxed.class, new Boxed(Option.apply(5L), new Map.Map1<>(1, 'x')));
        assertThat(boxed.option().get()).isEqualTo(5L);
        assertThat(boxed.map().apply(1)).isEqualTo('x');
    }
}
