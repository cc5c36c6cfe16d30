/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.async.Deadline;
import io.totemic.async.Reply;
import io.totemic.calls.PendingCalls.Call;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class BlockingCallsTest {
    private static final PendingCalls.Fallback<String> CAUSE = (cause, explanation) -> cause.name();
    private static final long ALL_ROOM = PendingCalls.BYTES_MAX;

    private record Waiter(Thread thread, FutureTask<String> result) {}

    private final PendingCalls calls = new PendingCalls();
    private final BlockingQueue<Call<String>> sent = new LinkedBlockingQueue<>();

    BlockingCallsTest() {
        calls.callBackOn(neverRun -> {});
    }

    @Test
    void shouldAnswerWhileNoCallbackRunsAndCallbacksFillTheRoom() throws Exception {
        final Reply<String> future = calls.call(ALL_ROOM, CAUSE, sent::add);
        sent.remove().answer(() -> "late");

        final Reply<String> reply = calls.callBlocking(1, Deadline.after(Duration.ZERO), CAUSE, sent::add);
        sent.remove().answer(() -> "at once");

        assertThat(reply).isCompletedWithValue("at once");
        assertThat(future).isNotDone();
        assertThat(calls.call(1, CAUSE, sent::add)).isCompletedWithValue("FULL");
    }

    @Test
    void shouldPassRoomOnInTheOrderOfArrival() throws Exception {
        assertThat(calls.call(ALL_ROOM, CAUSE, sent::add)).isNotDone();
        final List<Waiter> waiters = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            waiters.add(waiting(this::callForEver));
        }

        sent.remove().answer(() -> "first");
        for (int i = 0; i < waiters.size(); i++) {
            final String answer = "answer " + i;
            sent.take().answer(() -> answer);
            assertThat(waiters.get(i).result.get()).isEqualTo(answer);
        }
    }

    @Test
    void shouldGiveUpAtTheDeadlineAndLeaveTheLine() throws Exception {
        assertThat(calls.callBlocking(ALL_ROOM, Deadline.NEVER, CAUSE, sent::add))
                .isNotDone();
        final long beganNs = System.nanoTime();

        final Reply<String> late = calls.callBlocking(1, Deadline.after(Duration.ofMillis(50)), CAUSE, sent::add);

        assertThat(late).isCompletedWithValue("FULL");
        assertThat(System.nanoTime() - beganNs).isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(50));
        sent.remove().answer(() -> "first");
        assertThat(sent).isEmpty();
        assertThat(calls.call(1, CAUSE, sent::add)).isNotDone();
    }

    @Test
    void shouldEndOnlyTheWaitOfTheInterruptedThread() throws Exception {
        assertThat(calls.call(ALL_ROOM, CAUSE, sent::add)).isNotDone();
        final Waiter gone = waiting(this::callForEver);
        final Waiter stays = waiting(this::callForEver);

        gone.thread.interrupt();

        assertThatThrownBy(gone.result::get).hasCauseInstanceOf(InterruptedException.class);
        sent.remove().answer(() -> "first");
        sent.take().answer(() -> "second");
        assertThat(stays.result.get()).isEqualTo("second");
    }

    @Test
    void shouldWakeAllThreadsWhenTheServiceStops() throws Exception {
        final Waiter admitted = waiting(this::callForEver);
        final Waiter inLine = waiting(this::callForEver);

        calls.stop(ServiceEnd.NODE_ENDED);

        assertThat(admitted.result.get()).isEqualTo("INTERRUPTED");
        assertThat(inLine.result.get()).isEqualTo("ENDED");
        assertThat(callForEver()).isEqualTo("ENDED");
    }

    private String callForEver() throws InterruptedException {
        return calls.callBlocking(ALL_ROOM, Deadline.NEVER, CAUSE, sent::add).join();
    }

    private static Waiter waiting(final Callable<String> call) throws InterruptedException {
        final FutureTask<String> result = new FutureTask<>(call);
        final Thread thread = new Thread(result);
        thread.start();
        awaitUntil(() -> thread.getState() == Thread.State.WAITING);
        return new Waiter(thread, result);
    }
}
