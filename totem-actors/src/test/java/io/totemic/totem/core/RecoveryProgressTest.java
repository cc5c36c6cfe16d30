/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** When recovery is complete: paper section 5.3. */
class RecoveryProgressTest {

    /** Visits after which any node has sent its old frames. */
    private static final int VISITS_MAX = 5;

    /** A node that has old messages to send raises the flag, and lowers it when they are sent. */
    @Test
    void shouldRaiseTheFlagWhileItHasFramesAndLowerItAfterwards() {
        final RecoveryProgress progress = new RecoveryProgress();

        assertThat(progress.flagAfter(false, true)).isTrue();
        assertThat(progress.flagAfter(true, true)).isTrue();
        assertThat(progress.flagAfter(true, false)).isFalse();
        assertThat(progress.flagAfter(false, false)).isFalse();
    }

    /** Only the node that raised the flag lowers it. */
    @Test
    void shouldLeaveTheFlagOfAnotherUp() {
        final RecoveryProgress progress = new RecoveryProgress();

        assertThat(progress.flagAfter(true, true)).isTrue();
        assertThat(progress.flagAfter(true, false)).isTrue();
        assertThat(progress.flagAfter(true, false)).isTrue();
    }

    @Test
    void shouldLowerTheFlagOfTheFirstTokenIfItMadeIt() {
        assertThat(creatingTheToken(true).flagAfter(true, false)).isFalse();
        assertThat(new RecoveryProgress().flagAfter(true, false)).isTrue();
    }

    /** Once it has lowered the flag, a raised flag is another node's. */
    @Test
    void shouldLowerTheFlagOnce() {
        final RecoveryProgress progress = creatingTheToken(true);

        assertThat(progress.flagAfter(true, false)).isFalse();
        assertThat(progress.flagAfter(true, false)).isTrue();
    }

    /** With nothing to exchange, it takes three visits. */
    @Test
    void shouldCompleteAtTheThirdVisitAtTheEarliest() {
        final RecoveryProgress progress = new RecoveryProgress();

        assertThat(progress.onVisit(false, 5, 5)).isFalse();
        assertThat(progress.onVisit(false, 7, 7)).isFalse();
        assertThat(progress.onVisit(false, 7, 7)).isTrue();
        assertThat(progress.onVisit(false, 7, 7)).isFalse();
    }

    @Test
    void shouldNotCountASecondVisitWhoseAruIsBehind() {
        final RecoveryProgress progress = new RecoveryProgress();
        progress.onVisit(false, 5, 5);
        progress.onVisit(false, 7, 5);

        assertThat(progress.onVisit(false, 7, 7)).isFalse();
        assertThat(progress.onVisit(false, 7, 7)).isTrue();
    }

    /** The member that has set the flag in between would not yet know that it has everything. */
    @Test
    void shouldNotCountAVisitBeforeTheFlagWasUpAgain() {
        final RecoveryProgress progress = new RecoveryProgress();
        progress.onVisit(false, 0, 0);
        progress.onVisit(true, 3, 3);

        assertThat(progress.onVisit(false, 5, 5)).isFalse();
        assertThat(progress.onVisit(false, 5, 5)).isFalse();
        assertThat(progress.onVisit(false, 5, 5)).isTrue();
    }

    private static RecoveryProgress creatingTheToken(final boolean hasFramesToSend) {
        final RecoveryProgress progress = new RecoveryProgress();
        progress.flagAfter(false, hasFramesToSend);
        return progress;
    }

    @Test
    void shouldStartOverWhenTheFlagIsUpAgain() {
        final RecoveryProgress progress = new RecoveryProgress();
        progress.onVisit(false, 0, 0);
        progress.onVisit(false, 0, 0);

        assertThat(progress.onVisit(true, 3, 0)).isFalse();
        for (int visit = 0; visit < 2; visit++) {
            assertThat(progress.onVisit(false, 3, 3)).isFalse();
        }
        assertThat(progress.onVisit(false, 3, 3)).isTrue();
    }

    /**
     * At two consecutive visits, all members must have everything up to the seq of the second visit without the flag.
     */
    @Test
    void shouldWaitUntilTheAruHasReachedTheInstallSeqTwice() {
        final RecoveryProgress progress = new RecoveryProgress();
        progress.onVisit(false, 9, 2);
        progress.onVisit(false, 9, 2);

        assertThat(progress.onVisit(false, 9, 8)).isFalse();
        assertThat(progress.onVisit(false, 9, 9)).isFalse();
        assertThat(progress.onVisit(false, 9, 8)).isFalse();
        assertThat(progress.onVisit(false, 9, 9)).isFalse();
        assertThat(progress.onVisit(false, 9, 9)).isTrue();
    }

    /** The seq of the second visit counts, not that of the first. */
    @Test
    void shouldTakeTheInstallSeqFromTheSecondVisit() {
        final RecoveryProgress progress = new RecoveryProgress();
        progress.onVisit(false, 5, 5);
        progress.onVisit(false, 7, 5);

        for (int visit = 0; visit < 5; visit++) {
            assertThat(progress.onVisit(false, 7, 6)).isFalse();
        }
        assertThat(progress.onVisit(false, 7, 7)).isFalse();
        assertThat(progress.onVisit(false, 7, 7)).isTrue();
    }

    /**
     * While any node has old frames left, a node sees the flag lowered at most once. A node that raises it again after
     * that visit keeps it raised until it has passed there once more, and a node that the lowered flag passes has
     * nothing left. So a second visit without the flag, consecutive or not, means that all old frames have been sent.
     */
    @Test
    void shouldComeByWithoutTheFlagOnceAtMostWhileSomebodyHasFramesLeft() {
        int seenOnce = 0;
        for (int nodes = 2; nodes <= 5; nodes++) {
            for (int combination = 0; combination < Math.pow(VISITS_MAX, nodes); combination++) {
                final int[] visitsNeeded = new int[nodes];
                int rest = combination;
                for (int node = 0; node < nodes; node++) {
                    visitsNeeded[node] = rest % VISITS_MAX;
                    rest /= VISITS_MAX;
                }
                seenOnce += visitsWithoutTheFlagWhileFramesAreLeft(visitsNeeded);
            }
        }
        assertThat(seenOnce)
                .as("rings in which a node saw the flag down too early")
                .isPositive();
    }

    /** Node 0 creates the token. Returns 1 if a node saw the flag lowered while another had frames left. */
    private static int visitsWithoutTheFlagWhileFramesAreLeft(final int[] visitsNeeded) {
        final int nodes = visitsNeeded.length;
        final int[] visits = new int[nodes];
        final int[] withoutFlag = new int[nodes];
        final RecoveryProgress[] progress = new RecoveryProgress[nodes];
        boolean flag = visitsNeeded[0] > 0;
        for (int node = 0; node < nodes; node++) {
            progress[node] = creatingTheToken(node == 0 && flag);
        }
        int early = 0;
        for (int hop = 1; hop <= nodes * nodes * VISITS_MAX; hop++) {
            final int node = hop % nodes;
            visits[node]++;
            flag = progress[node].flagAfter(flag, visits[node] < visitsNeeded[node]);
            if (!flag) {
                withoutFlag[node]++;
                for (int other = 0; other < nodes; other++) {
                    if (visits[other] < visitsNeeded[other]) {
                        early = 1;
                        assertThat(withoutFlag[node])
                                .as("visits needed %s, node %d at hop %d", Arrays.toString(visitsNeeded), node, hop)
                                .isEqualTo(1);
                    }
                }
            }
        }
        assertThat(flag).as("visits needed %s", Arrays.toString(visitsNeeded)).isFalse();
        return early;
    }
}
