/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.async.LockScope;
import io.totemic.async.LockScope.Standing;
import io.totemic.async.OpenTerms;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class GuardedWritesTest {
    private final OpenTerms node = new OpenTerms();
    private long nowNs;
    private boolean hasLease = true;
    private final GuardedWrites table = new GuardedWrites(node, () -> nowNs);
    private LockScope write;

    @BeforeEach
    void takeAWriteUnderLockOne() {
        table.onConfirmed(() -> hasLease);
        table.onGranted(1).share();
        write = node.beginWrite().scope();
    }

    @Test
    void shouldLetAWriteOutliveAnOrderlyRelease() {
        table.onOver(1, false);
        hasLease = false;

        assertThat(write.standing()).isEqualTo(Standing.SAFE);
        assertThat(node.beginWrite().scope()).isEqualTo(LockScope.NONE);
    }

    @Test
    void shouldDoubtAWriteByTheLeaseAloneUntilTheLockIsGrantedAgain() {
        hasLease = false;
        assertThat(write.standing()).isEqualTo(Standing.IN_DOUBT);

        table.onSuspended();
        table.onConfirmed(() -> true);
        assertThat(write.standing()).isEqualTo(Standing.IN_DOUBT);

        table.onGranted(1);
        table.onConfirmed(() -> true);
        assertThat(write.standing()).isEqualTo(Standing.SAFE);
    }

    @Test
    void shouldGiveUpAWriteIfItsLockIsReleasedWhileSuspended() {
        table.onSuspended();
        table.onOver(1, false);

        assertThat(write.standing()).isEqualTo(Standing.LOST);
    }

    @Test
    void shouldGuardLaterWritesByTheLocksThatRemainAfterALoss() {
        table.onGranted(2).share();
        table.onOver(1, true);
        final LockScope later = node.beginWrite().scope();

        assertThat(write.standing()).isEqualTo(Standing.LOST);
        assertThat(later.standing()).isEqualTo(Standing.SAFE);
        table.close();
        assertThat(later.standing()).isEqualTo(Standing.LOST);
    }

    @Test
    void shouldHaveAReleaseWaitOnlyForTheWritesOfItsOwnTerm() {
        table.onGranted(2);

        assertThat(table.openUnder(1).whenOver()).isNotDone();
        assertThat(table.openUnder(2).whenOver()).isDone();
    }

    @Test
    void shouldNotHoldUpWritesForEverWhileTheTableDoesNotServe() {
        hasLease = false;
        assertThat(write.standing()).isEqualTo(Standing.IN_DOUBT);

        nowNs += Duration.ofSeconds(6).toNanos();

        assertThat(write.standing()).isEqualTo(Standing.LOST);
        assertThat(node.beginWrite().scope().standing()).isEqualTo(Standing.SAFE);
    }
}
