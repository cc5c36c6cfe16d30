/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.async.LockScope.Standing;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class OpenTermsTest {

    private record StayIn(OpenTerm term) implements Stay {
        @Override
        public boolean guards(final OpenTerms terms) {
            return term.isOf(terms);
        }

        @Override
        public boolean binds() {
            return true;
        }

        @Override
        public Optional<String> refusal() {
            return Optional.empty();
        }

        @Override
        public boolean isIn(final OpenTerm other) {
            return other.equals(term);
        }

        @Override
        public Standing standing() {
            return term.standing();
        }
    }

    private final OpenTerms locks = new OpenTerms();
    private Standing ofTable = Standing.SAFE;
    private final LockScope.Holding table = () -> ofTable;
    private final OpenTerm term = locks.begin(table, () -> 0);

    @Test
    void shouldWaitForEachWriteOfATermButNotForLaterOnes() {
        final PendingWrite first = locks.beginWrite();
        final PendingWrite second = locks.beginWrite();
        final CompletableFuture<Void> over = term.openWrites().whenOver();
        final PendingWrite later = locks.beginWrite();

        first.end();
        first.end();
        assertThat(over).isNotDone();
        second.end();
        assertThat(over).isDone();
        assertThat(later.scope().standing()).isEqualTo(Standing.SAFE);
    }

    @Test
    void shouldNotWaitForAWriteThatIsOlderThanTheTerm() {
        locks.beginWrite();

        assertThat(locks.begin(table, () -> 0).openWrites().whenOver()).isDone();
    }

    @Test
    void shouldSendNothingOfAWriteThatHasEndedOrWasGivenUp() {
        term.share();
        final PendingWrite ended = locks.beginWrite();
        ended.end();
        final PendingWrite open = locks.beginWrite();
        assertThat(open.scope().standing()).isEqualTo(Standing.SAFE);

        term.openWrites().giveUp();

        assertThat(ended.scope().standing()).isEqualTo(Standing.LOST);
        assertThat(open.scope().standing()).isEqualTo(Standing.LOST);
    }

    @Test
    void shouldLetOnlyATermThatIsNotSharedOvertakeTheBlockingCallOfAnotherThread() {
        final OpenTerm shared = locks.begin(table, () -> 0);
        shared.share();

        locks.begin(List.of(), true);

        assertThat(term.openWrites().whenOver()).isDone();
        assertThat(shared.openWrites().whenOver()).isNotDone();
    }

    @Test
    void shouldWaitForARequestThatAnInterruptedThreadHasLeftBehind() {
        final PendingWrite call = locks.begin(List.of(), true);
        final PendingWrite request = call.request();
        call.end();
        final CompletableFuture<Void> over = term.openWrites().whenOver();
        assertThat(over).isNotDone();

        request.end();

        assertThat(over).isDone();
    }

    @Test
    void shouldEndOnlyTheWritesThatALostTermOwns() {
        final LockScope own = locks.begin(List.of(new StayIn(term)), false).scope();
        final LockScope other = locks.beginWrite().scope();

        ofTable = Standing.IN_DOUBT;
        assertThat(own.standing()).isEqualTo(Standing.IN_DOUBT);
        assertThat(other.standing()).isEqualTo(Standing.SAFE);

        final OpenWrites open = term.openWrites();
        open.giveUp();
        term.end(true);
        assertThat(open.whenOver()).isDone();
        assertThat(own.standing()).isEqualTo(Standing.LOST);
        assertThat(other.standing()).isEqualTo(Standing.SAFE);
    }

    @Test
    void shouldRunTheCallbacksOfAFutureInTheStaysOfItsCaller() {
        final Stay stay = new StayIn(term);
        final Reply<String> reply = ThreadStays.within(List.of(stay), Reply::new);
        final CompletableFuture<List<Stay>> seen = reply.thenApply(value -> locks.staysOfThread());

        reply.deliver("answer");

        assertThat(seen.join()).containsExactly(stay);
        assertThat(locks.staysOfThread()).isEmpty();
        assertThat(ThreadStays.within(List.of(stay), new OpenTerms()::staysOfThread))
                .isEmpty();
    }
}
