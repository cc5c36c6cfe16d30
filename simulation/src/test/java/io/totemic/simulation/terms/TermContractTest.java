/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.terms;

import static io.totemic.simulation.terms.Party.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.Coordinator;
import io.totemic.map.NotDoneException;
import io.totemic.map.SharedMap;
import io.totemic.replicated.Place;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What all terms promise. A first process reads and writes in a term, and a fault comes between any two of its calls.
 * A second process then does the same. Whatever the first one writes must come before the second one reads, or never.
 */
@Tag("full")
@Tag("virtual")
final class TermContractTest {

    enum Fault {
        CUT,
        PAUSE,
        KILL,
        CLOSE
    }

    /** The call before which the first process stands when the fault comes. */
    enum Point {
        READ,
        WRITE,
        END
    }

    /** One term of each process. The first goes on at once after the fault, or only when the second has written. */
    private static final class Story {
        private final Point point;
        private final boolean isLate;
        private final String name;
        private final CompletableFuture<Void> gate = new CompletableFuture<>();
        private final List<Runnable> endings = new ArrayList<>();
        private Place firstToken;
        private boolean isAtGate;
        private CompletionStage<?> firstWrite;
        private Place secondToken;
        private String readBySecond;
        private boolean hasSecondWritten;

        private Story(final Point point, final boolean isLate) {
            this.point = point;
            this.isLate = isLate;
            name = point + (isLate ? " late" : " at once");
        }

        /** Nobody waits for the write, as in the shortest code. It takes two rounds, so a release could overtake it. */
        private void first(final SharedMap<String, String> map, final Place token, final boolean isRepeated) {
            if (firstToken != null && !isRepeated) {
                return;
            }
            firstToken = token;
            try {
                standAt(Point.READ);
                map.asMap().get(name);
                standAt(Point.WRITE);
                firstWrite = map.update(name, old -> "first");
                standAt(Point.END);
            } catch (final NotDoneException unread) {
                if (isRepeated) {
                    throw unread;
                }
            }
        }

        private void standAt(final Point here) {
            if (here == point) {
                isAtGate = true;
                gate.join();
            }
        }

        private void second(final SharedMap<String, String> map, final Place token) {
            if (secondToken == null) {
                secondToken = token;
                readBySecond = map.asMap().put(name, "second");
                hasSecondWritten = true;
            }
        }

        private boolean isFirstWriteConfirmed() {
            final var write = firstWrite == null ? null : firstWrite.toCompletableFuture();
            return write != null && write.isDone() && !write.isCompletedExceptionally();
        }
    }

    static Stream<Arguments> stories() {
        return Stream.of(TermKind.values())
                .filter(kind -> kind != TermKind.HEARSAY && kind != TermKind.EVENT)
                .flatMap(kind -> faults().filter(each -> !kind.needsNode() || each.get()[0] == Party.Kind.NODE)
                        .map(each -> Arguments.of(kind, each.get()[0], each.get()[1])));
    }

    static Stream<Arguments> faults() {
        return Stream.of(Party.Kind.values())
                .flatMap(party -> Stream.of(Fault.values()).map(fault -> Arguments.of(party, fault)));
    }

    @ParameterizedTest
    @MethodSource("stories")
    void shouldMakeAWriteBeforeTheNextTermOrNever(final TermKind kind, final Party.Kind parties, final Fault fault) {
        Party.THREE_NODES.check(cluster -> {
            parties.start(cluster);
            final Party first = parties.on(cluster, 1);
            final Party second = parties.on(cluster, 2);
            final List<Story> stories = begin(cluster, kind, first, second);
            for (final Story story : stories) {
                second.thread(totemic ->
                        kind.enter(second, totemic, story.name, token -> story.second(mapOf(second), token)));
            }
            cluster.runFor(Duration.ofSeconds(1));
            assertThat(stories).as("no second term yet").allMatch(story -> story.secondToken == null);

            inject(cluster, first, fault, stories);
            if (kind == TermKind.JOB) {
                // A job that was done in time leaves nothing for the second process.
                // The consumer of the first may be free again, so there is a job for each.
                for (final Story story : stories) {
                    final var queue = second.coordinator().queue(story.name, String.class);
                    queue.put("next");
                    queue.put("another");
                }
            }
            cluster.runUntil(() -> stories.stream().allMatch(story -> story.hasSecondWritten), MINUTE);
            cluster.runFor(Duration.ofSeconds(5));
            stories.forEach(story -> story.gate.complete(null));
            cluster.runFor(Duration.ofSeconds(10));

            for (final Story story : stories) {
                assertThat(mapOf(second).asMap().get(story.name))
                        .as("the last value of " + story.name)
                        .isEqualTo("second");
                assertThat(story.secondToken).as(story.name).isGreaterThan(story.firstToken);
                if (story.isFirstWriteConfirmed() || story.point == Point.END) {
                    assertThat(story.readBySecond)
                            .as("what came before " + story.name)
                            .isEqualTo("first");
                }
            }
        });
    }

    /** An event has no successor elsewhere. Its delivery is repeated until the write is made, or close says why not. */
    @ParameterizedTest
    @MethodSource("faults")
    void shouldEndADeliveryWellOnlyAfterItsWrite(final Party.Kind parties, final Fault fault) {
        Party.THREE_NODES.check(cluster -> {
            parties.start(cluster);
            final Party first = parties.on(cluster, 1);
            final Party second = parties.on(cluster, 2);
            final List<Story> stories = begin(cluster, TermKind.EVENT, first, second);

            inject(cluster, first, fault, stories);
            stories.forEach(story -> story.gate.complete(null));
            cluster.runFor(Duration.ofSeconds(20));

            for (final Story story : stories) {
                final boolean lives = fault == Fault.CUT || fault == Fault.PAUSE;
                if (lives || story.point == Point.END || story.isFirstWriteConfirmed()) {
                    assertThat(mapOf(second).asMap().get(story.name))
                            .as(story.name)
                            .isEqualTo("first");
                }
            }
        });
    }

    @Test
    void shouldNoticeWorkThatNoTermOwns() {
        assertThatThrownBy(() -> shouldMakeAWriteBeforeTheNextTermOrNever(TermKind.HEARSAY, Party.Kind.NODE, Fault.CUT))
                .hasStackTraceContaining("the last value of READ");
    }

    private static SharedMap<String, String> mapOf(final Party party) {
        return party.coordinator().map("values", String.class, String.class);
    }

    /** Returns when the first process stands at its point in each story. */
    private static List<Story> begin(
            final SimulatedCluster cluster, final TermKind kind, final Party first, final Party second) {
        final List<Story> stories = Stream.of(Point.values())
                .flatMap(point -> Stream.of(new Story(point, false), new Story(point, true)))
                .toList();
        final SharedMap<String, String> map = mapOf(first);
        cluster.await(mapOf(second).put("begun", ""), MINUTE);
        for (final Story story : stories) {
            first.thread(totemic -> {
                final Runnable end = kind.enter(
                        first, totemic, story.name, token -> story.first(map, token, kind == TermKind.EVENT));
                Stream.ofNullable(end).forEach(story.endings::add);
            });
            if (kind == TermKind.JOB) {
                second.coordinator().queue(story.name, String.class).put("job");
            } else if (kind == TermKind.EVENT) {
                second.coordinator().topic(story.name, String.class).publish("", "event");
            }
        }
        cluster.runUntil(() -> stories.stream().allMatch(story -> story.isAtGate), MINUTE)
                .runFor(Duration.ofSeconds(1));
        return stories;
    }

    private static void inject(
            final SimulatedCluster cluster, final Party first, final Fault fault, final List<Story> stories) {
        switch (fault) {
            case CUT -> first.cutOff();
            case PAUSE -> first.pause(first.absence());
            case KILL -> first.kill();
            case CLOSE ->
                first.thread(totemic -> {
                    stories.forEach(story -> story.endings.forEach(Runnable::run));
                    if (stories.get(0).endings.isEmpty()) {
                        closeAndIgnoreDroppedWrites(totemic);
                    }
                });
        }
        cluster.runFor(Duration.ofMillis(200));
        stories.stream().filter(story -> !story.isLate).forEach(story -> story.gate.complete(null));
        cluster.runFor(first.absence());
        if (fault == Fault.CUT) {
            first.heal();
        } else if (fault == Fault.CLOSE) {
            // An orderly end waits for work that it knows of.
            stories.forEach(story -> story.gate.complete(null));
            cluster.runFor(Duration.ofSeconds(2));
        }
    }

    private static void closeAndIgnoreDroppedWrites(final Coordinator totemic) {
        try {
            totemic.close();
        } catch (final NotDoneException dropped) {
            // The stories check their own writes.
        }
    }
}
