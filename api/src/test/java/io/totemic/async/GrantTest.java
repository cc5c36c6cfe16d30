/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

final class GrantTest {
    private final List<Object> dropped = new ArrayList<>();
    private final Grant<String> grant = new Grant<>(dropped::add);

    @Test
    void shouldBeWithdrawnWhenTheLastDependantIsGivenUp() {
        final CompletableFuture<?> one = grant.thenApply(String::trim).thenRun(() -> {});
        final CompletableFuture<?> other = grant.thenAccept(value -> {}).orTimeout(1, TimeUnit.DAYS);
        one.cancel(true);
        assertThat(grant).isNotDone();
        other.completeExceptionally(new TimeoutException());
        assertThat(grant.deliver("lock")).isFalse();
    }

    @Test
    void shouldBeWithdrawnWhenAWaitTimesOut() {
        assertThatThrownBy(() -> grant.thenApply(String::trim).get(1, TimeUnit.MILLISECONDS))
                .isInstanceOf(TimeoutException.class);
        assertThat(grant.deliver("lock")).isFalse();
    }

    @Test
    void shouldBeWithdrawnWhenAWaitIsInterrupted() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(grant::get).isInstanceOf(InterruptedException.class);
        assertThat(grant.deliver("lock")).isFalse();
    }

    @Test
    void shouldOutlastAWaitIfACallbackWantsTheAnswer() {
        final CompletableFuture<Integer> used = grant.thenApply(String::length);
        assertThatThrownBy(() -> grant.get(1, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        grant.deliver("lock");
        assertThat(used).isCompletedWithValue(4);
    }

    /** Regression: the function was skipped, and nobody released the lock. */
    @Test
    void shouldNotLoseAnAnswerThatArrivesWhileAStageIsGivenUp() {
        final List<Runnable> queued = new ArrayList<>();
        final CompletableFuture<String> stage = grant.thenApplyAsync(String::trim, queued::add);
        assertThat(grant.deliver(" lock ")).isTrue();
        stage.cancel(true);
        queued.forEach(Runnable::run);
        assertThat(dropped).containsExactly("lock");
    }

    @Test
    void shouldNotTakeTheAnswerFromAnotherStage() {
        final CompletableFuture<Integer> used = grant.thenApply(String::length);
        grant.whenComplete((value, failure) -> {}).cancel(true);
        grant.deliver("lock");
        assertThat(used).isCompletedWithValue(4);
        assertThat(dropped).isEmpty();
    }

    @Test
    void shouldRunTheFunctionsOfTwoRequestsAfterATimeout() {
        final List<String> steps = new ArrayList<>();
        final Grant<String> other = new Grant<>(value -> {});
        other.deliver("b");
        grant.thenAcceptBoth(other, (one, two) -> steps.add(one + two))
                .thenRun(() -> steps.add("released"))
                .cancel(true);
        grant.deliver("a");
        assertThat(steps).containsExactly("ab", "released");
    }
}
