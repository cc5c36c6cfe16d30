/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FunctionLineTest {
    private static final Bytes KEY = bytesOf(0);

    private final Deque<Runnable> steps = new ArrayDeque<>();
    private final List<Runnable> timers = new ArrayList<>();
    private final List<Change> writes = new ArrayList<>();
    private final List<Boolean> reads = new ArrayList<>();
    private FunctionLine line;
    private final FunctionLines lines = new FunctionLines(begun -> {
        line = begun;
        return new Port();
    });
    private boolean isSent = true;

    private final class Port implements FunctionLine.Port, FunctionLine.Attempt {
        @Override
        public void obtain(final FunctionCall<?> first, final boolean needsRead) {
            reads.add(needsRead);
        }

        @Override
        public FunctionLine.Attempt write(final EncodedWrites round, final List<FunctionCall<?>> writers) {
            writes.addAll(round.changes());
            return this;
        }

        @Override
        public boolean mayBeMade() {
            return isSent;
        }

        @Override
        public void end() {}

        @Override
        public void onAnswered(final FunctionCall<?> function) {}

        @Override
        public void close() {}

        @Override
        public Executor callbacks() {
            return steps::add;
        }

        @Override
        public void soon(final Runnable step) {
            steps.add(step);
        }

        @Override
        public Runnable after(final Duration delay, final Runnable step) {
            timers.add(step);
            return () -> timers.remove(step);
        }

        @Override
        public long nowNs() {
            return 0;
        }
    }

    /** A call that adds to the entry, and returns the sum. It throws if it would add 0. */
    private final class Call implements FunctionCall.Caller<Integer> {
        private final CompletableFuture<Integer> result = new CompletableFuture<>();
        private final FunctionCall<Integer> function;

        private Call(final int added) {
            this(added, () -> {});
        }

        private Call(final int added, final Runnable meanwhile) {
            function = new FunctionCall<>(
                    Work.update(() -> EncodedKey.exactly(KEY), entry -> {
                        meanwhile.run();
                        final int sum = entry.value().content()[0] + added;
                        if (added == 0) {
                            throw new IllegalStateException("saw " + sum);
                        }
                        return new Decision<>(
                                Change.of(KEY, Condition.ANY, Change.Action.PUT, bytesOf(sum)), version -> sum);
                    }),
                    Optional.empty(),
                    this);
            lines.add(function, function.key());
        }

        @Override
        public boolean hasGivenUp() {
            return result.isDone();
        }

        @Override
        public void answer(final Supplier<Integer> answer) {
            try {
                result.complete(answer.get());
            } catch (final RuntimeException e) {
                result.completeExceptionally(e);
            }
        }

        private void expire() {
            line.expire(function, Reason.NOT_READY, "late");
        }

        private Reason refusal() {
            return result.handle((sum, failure) -> ((NotDoneException) failure).reason())
                    .getNow(null);
        }
    }

    private static Bytes bytesOf(final int value) {
        return Bytes.of(new byte[] {(byte) value});
    }

    private void runOn(final int value) {
        line.onEntries(Excerpt.of(KEY, new Stored(bytesOf(value), new Place(1, value), Stored.NEVER, null)));
        while (!steps.isEmpty()) {
            steps.remove().run();
        }
    }

    private void confirm() {
        line.onWritten(new Place(1, 100));
    }

    @Test
    void shouldRunAllFunctionsAgainWhenAnotherWriterWasFirst() {
        final List<Call> calls = List.of(new Call(1), new Call(2));
        runOn(10);
        line.onUnmet();
        runOn(20);
        confirm();

        assertThat(writes).map(Change::value).containsExactly(bytesOf(13), bytesOf(23));
        assertThat(calls).map(call -> call.result.getNow(0)).containsExactly(21, 23);
    }

    @Test
    void shouldReadBeforeItAnswersAFunctionThatThrowsAndWasCalledAfterTheLastWriteWasSent() {
        final Call first = new Call(1);
        runOn(10);
        final Call throwing = new Call(0);
        confirm();

        runOn(11);
        assertThat(first.result).isCompletedWithValue(11);
        assertThat(throwing.result).isNotDone();
        assertThat(reads).containsExactly(false, false, true);

        runOn(50);
        assertThatThrownBy(() -> throwing.result.getNow(0)).hasRootCauseMessage("saw 50");
    }

    @Test
    void shouldTellALateWriterThatItsOutcomeIsUnknownAndGoOnForTheOthers() {
        final Call late = new Call(1);
        final Call other = new Call(2);
        runOn(10);

        late.expire();
        confirm();

        assertThat(late.refusal()).isEqualTo(Reason.UNKNOWN);
        assertThat(other.result).isCompletedWithValue(13);
    }

    @Test
    void shouldNotRepeatARoundWhoseWriteMayHaveBeenMade() {
        final Call first = new Call(1);
        final Call second = new Call(2);
        runOn(10);

        line.onNotDone(Reason.UNKNOWN, "the replica has lost track of it");

        assertThat(List.of(first, second)).extracting(Call::refusal).containsOnly(Reason.UNKNOWN);
        assertThat(reads).hasSize(1);
    }

    @Test
    void shouldLeaveOutALateWriterWhoseWriteWasNotSent() {
        isSent = false;
        final Call late = new Call(1);
        final Call other = new Call(2);
        runOn(10);

        late.expire();
        line.onNotDone(Reason.NOT_READY, "withdrawn");
        runOn(10);
        confirm();

        assertThat(late.refusal()).isEqualTo(Reason.NOT_READY);
        assertThat(other.result).isCompletedWithValue(12);
    }

    @Test
    void shouldNotLetASlowFunctionDelayThoseBeforeIt() {
        final Call quick = new Call(1);
        final Call slow = new Call(2, () -> List.copyOf(timers).forEach(Runnable::run));
        runOn(10);
        confirm();

        assertThat(quick.result).isCompletedWithValue(11);
        assertThat(slow.result).isNotDone();

        runOn(11);
        confirm();
        assertThat(slow.result).isCompletedWithValue(13);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGoOnTakingTurnsOnlyWhileItsFunctionsAreSlow(final boolean isSlow) {
        new Call(1, () -> List.copyOf(isSlow ? timers : List.<Runnable>of()).forEach(Runnable::run));
        new Call(2);
        for (int value = 10; value < 12; value++) {
            runOn(value);
            line.onUnmet();
        }
        assertThat(line.wantsTurn()).isTrue();

        runOn(12);
        confirm();

        assertThat(line.wantsTurn()).isEqualTo(isSlow);
    }
}
