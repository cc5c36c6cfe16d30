/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.UnreadableMessageException;
import io.totemic.UnsendableMessageException;
import io.totemic.payload.KeySamples.Box;
import io.totemic.payload.KeySamples.Idle;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** What Kotlin compiles from {@code object} and {@code by lazy}, and the like in Java. */
final class KotlinShapesTest {
    private static final ActorSystem<Void> SYSTEM = PrintKeys.system("");

    static final class Colour {
        static final Colour RED = new Colour("red");
        static final Colour BLUE = new Colour("blue");

        final String name;

        private Colour(final String name) {
            this.name = name;
        }
    }

    static final class Marker {
        static final Marker FIRST = new Marker();
        static final Marker SECOND = new Marker();

        private Marker() {}
    }

    static final class BoundObject implements KeySamples.AsCbor {
        static final BoundObject INSTANCE = new BoundObject();

        private BoundObject() {}
    }

    static final class SynchronizedLazy {
        final Object lock = this;
    }

    static final class Report {
        final SynchronizedLazy total$delegate = new SynchronizedLazy();
    }

    static final class Summary {
        final int count;
        final transient SynchronizedLazy total$delegate = new SynchronizedLazy();

        Summary(final int count) {
            this.count = count;
        }
    }

    /** The compiler of Kotlin names this class in the constructor that it adds for default values. */
    static final class DefaultConstructorMarker {}

    record Before(String name) {}

    /** {@code data class After(val name: String, val tags: List<String> = emptyList(), val retries: Int = 3)} */
    static final class After {
        private final String name;
        private final List<String> tags;
        private final int retries;

        After(final String name, final List<String> tags, final int retries) {
            this.name = Objects.requireNonNull(name);
            this.tags = Objects.requireNonNull(tags);
            this.retries = retries;
        }

        After(
                final String name,
                final List<String> tags,
                final int retries,
                final int mask,
                final DefaultConstructorMarker marker) {
            this(name, (mask & 2) == 0 ? tags : List.of(), (mask & 4) == 0 ? retries : 3);
        }

        String component1() {
            return name;
        }

        List<String> component2() {
            return tags;
        }

        int component3() {
            return retries;
        }

        static After copy$default(final After original) {
            return original;
        }
    }

    record Nameless(int retries) {}

    static final class Folder {
        final List<Folder> links = new ArrayList<>();
    }

    @AfterAll
    static void terminate() {
        SYSTEM.terminate();
    }

    private static <T> T copy(final PayloadType<T> type, final T value) {
        final PayloadCodec<T> codec = new SerializedPayloads<>(SYSTEM, type);
        return codec.decode(codec.encode(value));
    }

    private static <T> void assertRefused(final Class<T> type, final T value, final String... why) {
        assertThatThrownBy(() -> copy(PayloadType.of(type), value))
                .isInstanceOf(UnsendableMessageException.class)
                .hasMessageContainingAll(why);
    }

    @Test
    void shouldReadAnObjectAsItsOneInstance() {
        assertThat(copy(PayloadType.of(KeySamples.Id.class), Idle.INSTANCE)).isSameAs(Idle.INSTANCE);
        assertThat(copy(new PayloadType<Box<KeySamples.Id>>() {}, new Box<>(Idle.INSTANCE)))
                .isEqualTo(new Box<>(Idle.INSTANCE));
        assertThat(copy(PayloadType.of(Colour.class), Colour.BLUE)).isSameAs(Colour.BLUE);
        assertThat(copy(PayloadType.of(Colour.class), Colour.RED)).isSameAs(Colour.RED);
    }

    @Test
    void shouldRefuseAnObjectThatWouldComeBackAsAnother() {
        assertRefused(BoundObject.class, BoundObject.INSTANCE, "data object");
        assertThat(copy(PayloadType.of(Marker.class), Marker.FIRST)).isSameAs(Marker.FIRST);
        assertRefused(Marker.class, Marker.SECOND, "another instance", "enum");
    }

    @Test
    void shouldNameALazyPropertyAndTheRemedy() {
        assertRefused(Report.class, new Report(), "Report.total", "by lazy", "getter");
        assertRefused(Summary.class, new Summary(1), "Summary.total", "getter");
    }

    @Test
    void shouldNameTheFieldOfACycle() {
        final Folder folder = new Folder();
        folder.links.add(folder);
        assertRefused(Folder.class, folder, "Folder.links refers back");
    }

    @Test
    void shouldGiveANewFieldItsDefaultOrRefuseTheOldValue() {
        final PayloadCodec<After> codec = new SerializedPayloads<>(SYSTEM, PayloadType.of(After.class));

        final After read =
                codec.decode(PlainPayloads.codecOf(PayloadType.of(Before.class)).encode(new Before("a")));
        assertThat(List.of(read.component1(), read.component2(), read.component3()))
                .containsExactly("a", List.of(), 3);
        assertThat(codec.decode(codec.encode(new After("a", List.of("b"), 0))).component3())
                .isZero();

        final byte[] nameless =
                PlainPayloads.codecOf(PayloadType.of(Nameless.class)).encode(new Nameless(1));
        assertThatThrownBy(() -> codec.decode(nameless))
                .isInstanceOf(UnreadableMessageException.class)
                .hasMessageContainingAll("written without [name, tags]", "default value");
    }
}
