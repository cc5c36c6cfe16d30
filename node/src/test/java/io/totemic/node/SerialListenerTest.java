/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.protocol.group.MemberEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A listener receives all events in order, in one thread at a time, and its failure affects nobody else. */
class SerialListenerTest {

    private final List<Runnable> tasks = new ArrayList<>();
    private final List<String> reported = new ArrayList<>();
    private final AtomicInteger failures = new AtomicInteger();

    @Test
    void shouldTellAllThatWaitWithOneTask() {
        final SerialListener listener = new SerialListener("g", this::note, tasks::add, failures::incrementAndGet);
        listener.onEvents(events("a", "b"));
        listener.onEvents(events("c"));
        assertThat(reported).isEmpty();
        assertThat(tasks).hasSize(1);

        tasks.remove(0).run();
        assertThat(reported).containsExactly("a", "b", "c");
        listener.onEvents(events("d"));
        assertThat(tasks).hasSize(1);
    }

    @Test
    void shouldTellOnTheSpotIfThatIsAskedFor() {
        final SerialListener listener = new SerialListener("g", this::note, Runnable::run, failures::incrementAndGet);
        listener.onEvents(events("a"));
        listener.onEvents(events("b"));

        assertThat(reported).containsExactly("a", "b");
    }

    @Test
    void shouldTellNothingMoreToAListenerThatThrows() {
        final SerialListener listener = new SerialListener(
                "g",
                events -> {
                    note(events);
                    throw new IllegalStateException("planted");
                },
                tasks::add,
                failures::incrementAndGet);
        listener.onEvents(events("a"));
        listener.onEvents(events("b"));
        tasks.remove(0).run();
        listener.onEvents(events("c"));

        assertThat(reported).containsExactly("a");
        assertThat(failures).hasValue(1);
        assertThat(tasks).isEmpty();
    }

    /** Regression: after an Error, later batches waited forever and the member remained in its group. */
    @Test
    void shouldFailForAnErrorAsForAnException() {
        final SerialListener listener = new SerialListener(
                "g",
                events -> {
                    throw new AssertionError("planted");
                },
                tasks::add,
                failures::incrementAndGet);
        listener.onEvents(events("a"));
        tasks.remove(0).run();

        assertThat(failures).hasValue(1);
    }

    /** The ring loop continues when the executor of the application rejects tasks. */
    @Test
    void shouldFailAloneWhenItsExecutorTakesNoMore() {
        final SerialListener listener = new SerialListener(
                "g",
                this::note,
                task -> {
                    throw new RejectedExecutionException("planted");
                },
                failures::incrementAndGet);
        listener.onEvents(events("a"));
        listener.onEvents(events("b"));

        assertThat(reported).isEmpty();
        assertThat(failures).hasValue(1);
    }

    /**
     * On a full heap it may take several attempts to report that the listener has failed. Until then it still appears
     * to be a member.
     */
    @Test
    void shouldReportItsFailureAgainWhenThatHasFailed() {
        final SerialListener listener = new SerialListener(
                "g",
                events -> {
                    throw new OutOfMemoryError("planted");
                },
                tasks::add,
                () -> {
                    if (failures.incrementAndGet() == 1) {
                        throw new OutOfMemoryError("planted");
                    }
                });
        listener.onEvents(events("a"));
        assertThatThrownBy(tasks.remove(0)::run).isInstanceOf(OutOfMemoryError.class);
        listener.onEvents(events("b"));
        listener.onEvents(events("c"));

        assertThat(failures).hasValue(2);
        assertThat(tasks).isEmpty();
    }

    @Test
    void shouldLoseNothingBetweenThreads() throws InterruptedException {
        final int count = 100_000;
        final ConcurrentLinkedQueue<String> received = new ConcurrentLinkedQueue<>();
        final CountDownLatch all = new CountDownLatch(count);
        final ExecutorService executor = Executors.newFixedThreadPool(3);
        try {
            final SerialListener listener = new SerialListener(
                    "g",
                    events -> events.forEach(event -> {
                        received.add(event.group());
                        all.countDown();
                    }),
                    executor,
                    failures::incrementAndGet);
            final List<String> sent = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                sent.add(String.valueOf(i));
                listener.onEvents(events(String.valueOf(i)));
            }

            assertThat(all.await(30, TimeUnit.SECONDS)).isTrue();
            assertThat(received).containsExactlyElementsOf(sent);
        } finally {
            executor.shutdownNow();
        }
    }

    private void note(final List<MemberEvent> events) {
        events.forEach(event -> reported.add(event.group()));
    }

    private static List<MemberEvent> events(final String... names) {
        final List<MemberEvent> events = new ArrayList<>();
        for (final String name : names) {
            events.add(new MemberEvent.FlowControl(name));
        }
        return events;
    }
}
