/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.async.JobObserver;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.LockCall;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.TopicCall;
import io.totemic.lock.Election;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the exit of the JVM does to a client that is not closed. */
final class ExitHookTest {
    private static final Duration A_MOMENT = Duration.ofMillis(200);
    private static final Place TOKEN = new Place(1, 1);

    private final PlayedNode node = new PlayedNode(Call.VERSION);
    private final TotemicClient client = TotemicClient.over(node);

    @BeforeEach
    void grantAll() {
        node.answers = call -> {
            if (call instanceof LockCall.Acquire acquire) {
                return new Answer.Lock(acquire.id(), Answer.LockState.GRANTED, TOKEN, 4_500, null);
            }
            return call instanceof TopicCall.Publish ? new Answer.AtPlace(TOKEN) : new Answer.Done();
        };
        node.runFor(A_MOMENT);
    }

    private Locks.Held lock() {
        final CompletionStage<Locks.Attempt> lock = client.acquire("stock", LockTable.Mode.EXCLUSIVE, null);
        node.runFor(A_MOMENT);
        return (Locks.Held) Objects.requireNonNull(lock.toCompletableFuture().getNow(null));
    }

    private CompletionStage<?> publish() {
        return client.topic("news", String.class).publish("a", "b");
    }

    @Test
    void shouldEndTheOfficeAndTheSessionButServeOtherHooks() {
        final Election election = client.election("chief");
        node.runFor(A_MOMENT);
        assertThat(election.isLeader()).isTrue();
        final CompletionStage<?> earlier = publish();

        final CompletableFuture<Void> exit = client.exitHook.onExit();
        node.runFor(A_MOMENT);

        assertThat(exit).isCompleted();
        assertThat(earlier).isCompleted();
        assertThat(election.isLeader()).isFalse();
        assertThat(node.received).last().isInstanceOf(SessionCall.CloseSession.class);
        final CompletionStage<?> later = publish();
        node.runFor(Duration.ofSeconds(1));
        assertThat(later).isCompleted();
    }

    @Test
    void shouldWaitForAHolder() {
        final Locks.Held lock = lock();
        final CompletableFuture<Void> exit = client.exitHook.onExit();
        node.runFor(A_MOMENT);
        assertThat(exit).isNotDone();

        lock.close();
        node.runFor(A_MOMENT);

        assertThat(exit).isCompleted();
        assertThat(node.received(SessionCall.CloseSession.class)).hasSize(1);
    }

    @Test
    void shouldTakeNoLockFromAHolderThatGoesOn() {
        final Locks.Held lock = lock();

        final CompletableFuture<Void> exit = client.exitHook.onExit();
        node.runFor(Duration.ofSeconds(2));

        assertThat(exit).isCompleted();
        assertThat(lock.isHeld()).isTrue();
        assertThat(node.received)
                .noneMatch(call -> call instanceof SessionCall.CloseSession || call instanceof LockCall.Release);
    }

    @Test
    void shouldLeaveTheClientOfAFrameworkAlone() {
        client.activities().onStarted(JobObserver.NONE);
        final Election election = client.election("chief");
        node.runFor(A_MOMENT);

        assertThat(client.exitHook.onExit()).isCompleted();
        node.runFor(Duration.ofSeconds(2));

        assertThat(election.isLeader()).isTrue();
        assertThat(node.received(SessionCall.CloseSession.class)).isEmpty();
    }
}
