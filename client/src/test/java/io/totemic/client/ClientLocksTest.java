/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.LockCall;
import io.totemic.clientprotocol.MapCall;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A node that grants a lease of a second once, and renews it only if a test says so. */
final class ClientLocksTest {

    private final PlayedNode node = new PlayedNode(Call.VERSION);
    private final TotemicClient client = TotemicClient.over(node);

    private Locks.Held lock() {
        node.answers = call -> call instanceof LockCall.Acquire acquire
                ? new Answer.Lock(acquire.id(), Answer.LockState.GRANTED, new Place(1, 1), 1_000, null)
                : new Answer.Done();
        node.runFor(Duration.ofMillis(100));
        final var granted = client.acquire("a", Mode.EXCLUSIVE, null).toCompletableFuture();
        node.runFor(Duration.ofMillis(100));
        return (Locks.Held) Objects.requireNonNull(granted.getNow(null));
    }

    @Test
    void shouldCountALeaseFromItsRequest() {
        final Locks.Held held = lock();
        final var suspended = held.whenSuspended();
        // The request was sent 90 ms ago, after the attachment, and answered 10 ms later.
        assertThat(held.remaining()).isEqualTo(Duration.ofMillis(910));

        node.runFor(Duration.ofMillis(910));
        assertThat(held.isHeld()).isFalse();
        assertThat(suspended).isCompleted();
    }

    @Test
    void shouldHoldAWriteBackWhileItsLockIsInDoubt() {
        lock();
        node.runFor(Duration.ofSeconds(1));
        client.map("stock", String.class, String.class).put("a", "b");
        node.runFor(Duration.ofSeconds(3));

        assertThat(node.received(MapCall.Write.class)).isEmpty();
    }

    /** The node would make the write after the release, but not after the end of the session. */
    @Test
    void shouldCloseItsSessionInsteadOfReleasingALockWhoseWriteIsStuck() {
        node.isStuck = MapCall.Write.class::isInstance;
        final Locks.Held held = lock();
        client.map("stock", String.class, String.class).put("a", "b");
        node.runFor(Duration.ofMillis(100));

        held.close();
        final CompletionStage<Void> closed = client.closeAsync();
        node.runFor(Duration.ofSeconds(7));

        assertThat(node.received(MapCall.Write.class)).hasSize(1);
        assertThat(node.received(LockCall.Release.class)).isEmpty();
        assertThat(node.received(SessionCall.CloseSession.class)).hasSize(1);
        node.runFor(Duration.ofSeconds(3));
        assertThat(closed).isCompletedExceptionally();
    }

    @Test
    void shouldReleaseALockOnlyAtTheTimeoutOfAWriteWhoseConnectionHasBroken() {
        final Locks.Held held = lock();
        node.answers = call -> call instanceof MapCall.Write ? null : new Answer.Done();
        client.map("stock", String.class, String.class).put("a", "b");

        held.close();
        node.runFor(Duration.ofSeconds(25));
        assertThat(node.received(MapCall.Write.class).stream()
                        .map(MapCall.Write::once)
                        .distinct())
                .singleElement()
                .isNotNull();
        assertThat(node.received(LockCall.Release.class)).isEmpty();

        node.runFor(Duration.ofSeconds(10));
        assertThat(node.received(LockCall.Release.class)).isNotEmpty();
    }

    @Test
    void shouldKeepItsSessionOpenUntilTheHolderHasLetGo() {
        final Locks.Held held = lock();
        client.closeAsync();
        node.runFor(Duration.ofSeconds(2));
        assertThat(node.received(SessionCall.CloseSession.class)).isEmpty();

        held.close();
        node.runFor(Duration.ofSeconds(1));
        assertThat(node.received(SessionCall.CloseSession.class)).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void shouldSayWhyALockIsNotGranted(final LockTable.Reason reason) {
        node.answers = call -> call instanceof LockCall.Acquire acquire
                ? new Answer.Lock(acquire.id(), Answer.LockState.valueOf(reason.name()), null, 0, "in these words")
                : new Answer.Done();

        final var attempt = client.acquire("a", Mode.EXCLUSIVE, Duration.ZERO);
        node.runFor(Duration.ofSeconds(1));

        assertThat(attempt).isCompletedWithValue(new Locks.NotHeld(reason, "in these words"));
        assertThat(attempt.toCompletableFuture().join()).asString().contains("in these words");
    }

    @Test
    void shouldEndAnUnlimitedWaitThatFindsNoRoom() {
        node.answers =
                call -> call instanceof LockCall.Acquire ? Refusal.TOO_MANY_LOCKS.because("no") : new Answer.Done();

        final var attempt = client.acquire("a", Mode.EXCLUSIVE, null);
        node.runFor(Duration.ofSeconds(1));

        assertThat(attempt).isCompletedWithValue(new Locks.NotHeld(LockTable.Reason.FULL, "no"));
    }

    @ParameterizedTest
    @CsvSource({"TOO_MANY_LOCKS, FULL", "NODE_BUSY, NOT_SERVING", "STATE_NOT_SERVING, NOT_SERVING"})
    void shouldNotCallALockBusyThatTheNodeDoesNotRequest(final Refusal code, final LockTable.Reason reason) {
        node.answers = call -> call instanceof LockCall.Acquire ? code.because("no") : new Answer.Done();

        final var attempt = client.acquire("a", Mode.EXCLUSIVE, Duration.ZERO);
        node.runFor(Duration.ofSeconds(10));

        assertThat(attempt).isCompletedWithValueMatching(result -> ((Locks.NotHeld) result).reason() == reason);
    }

    /** Each lease ends two seconds before the next one arrives. */
    private void renewTooSeldom() {
        final long id = node.received(LockCall.Acquire.class).get(0).id();
        for (int round = 0; round < 10; round++) {
            node.runFor(Duration.ofMillis(2_500));
            node.leases = List.of(new Answer.Lock(id, Answer.LockState.GRANTED, new Place(1, 1), 1_000, null));
            node.runFor(Duration.ofMillis(500));
            node.leases = List.of();
        }
    }

    @Test
    void shouldGiveUpALockWhoseLeasesKeepLapsing() {
        final var lost = lock().whenLost();

        renewTooSeldom();

        assertThat(lost).isCompleted();
    }

    @Test
    void shouldKeepALockWhoseLeasesLapseBecauseTheNodeIsOverloaded() {
        final Locks.Held held = lock();
        final var lost = held.whenLost();
        node.overloaded = true;

        renewTooSeldom();

        assertThat(lost).isNotDone();
        assertThat(held.isHeld()).isTrue();
    }
}
