/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.async.LockScope.Standing;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class HeldLocksTest {

    private static final class LockOfThread implements HeldLocks.OfThread {
        private Standing standing = Standing.SAFE;

        @Override
        public String key() {
            return "stock";
        }

        @Override
        public Standing standing() {
            return standing;
        }
    }

    private final HeldLocks locks = new HeldLocks();
    private final LockOfThread ofThread = new LockOfThread();
    private HeldLocks.Term term;

    @BeforeEach
    void holdALock() {
        locks.add(() -> Standing.SAFE);
        term = locks.beginTerm();
    }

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

        assertThat(locks.beginTerm().openWrites().whenOver()).isDone();
    }

    @Test
    void shouldSendNothingOfAWriteThatHasEndedOrWasGivenUp() {
        final PendingWrite ended = locks.beginWrite();
        ended.end();
        final PendingWrite open = locks.beginWrite();
        assertThat(open.scope().standing()).isEqualTo(Standing.SAFE);

        term.openWrites().giveUp();

        assertThat(ended.scope().standing()).isEqualTo(Standing.LOST);
        assertThat(open.scope().standing()).isEqualTo(Standing.LOST);
    }

    @Test
    void shouldLetOnlyTheLockOfAThreadOvertakeABlockingCall() {
        final HeldLocks.Term owned = locks.beginTerm();
        owned.addToThread(ofThread);
        locks.beginWriteOfThread(true);

        assertThat(owned.openWrites().whenOver()).isDone();
        assertThat(term.openWrites().whenOver()).isNotDone();
    }

    @Test
    void shouldWaitForARequestThatAnInterruptedThreadHasLeftBehind() {
        term.addToThread(ofThread);
        final PendingWrite call = locks.beginWriteOfThread(true);
        final PendingWrite request = call.request();
        call.end();
        final CompletableFuture<Void> over = term.openWrites().whenOver();

        assertThat(over).isNotDone();
        request.end();
        assertThat(over).isDone();
    }

    @Test
    void shouldKnowOfALostLockOnlyInItsThreadAndUntilThatIsTold() {
        term.addToThread(ofThread);
        ofThread.standing = Standing.LOST;

        assertThat(locks.lostByThread()).contains("stock");
        assertThat(CompletableFuture.supplyAsync(locks::lostByThread).join()).isEmpty();
        term.removeFromThread(ofThread);
        assertThat(locks.lostByThread()).isEmpty();
    }

    /** A node takes a lock out of the scope of later writes when it has been in doubt for long. */
    @Test
    void shouldGuardAWriteByALockOfItsThreadThatIsInDoubt() {
        term.addToThread(ofThread);
        ofThread.standing = Standing.IN_DOUBT;
        final LockScope scope = locks.beginWriteOfThread(true).scope();

        assertThat(scope.standing()).isEqualTo(Standing.IN_DOUBT);
        ofThread.standing = Standing.LOST;
        assertThat(scope.standing()).isEqualTo(Standing.LOST);
    }
}
