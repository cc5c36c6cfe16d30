/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.quorum.core.RosterHistory.Mistake;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes of the roster while nodes crash and the network splits: never two quorate rings. */
@Tag("full")
@Tag("virtual")
class RosterAgreementTest {

    private static final int FIRST_HISTORIES = 300;
    private static final int HISTORIES = Integer.getInteger("totemic.histories", 1_500);
    private static final int STEPS = 600;

    @Test
    void shouldNeverLetTwoRingsBeQuorate() {
        assertOneQuorateRing(0, FIRST_HISTORIES);
    }

    /** A node whose disk hangs forgets, when it crashes, each change that was agreed without its promise. */
    @Test
    void shouldNeverLetTwoRingsBeQuorateWhileDisksHang() {
        assertOneQuorateRingWhileDisksHang(0, FIRST_HISTORIES / 5);
    }

    @Test
    @Tag("slow")
    void shouldNeverLetTwoRingsBeQuorateInMoreHistories() {
        assertOneQuorateRing(FIRST_HISTORIES, HISTORIES);
        assertOneQuorateRingWhileDisksHang(FIRST_HISTORIES / 5, HISTORIES / 5);
    }

    private static void assertOneQuorateRing(final int firstSeed, final int endSeed) {
        int changes = 0;
        for (int seed = firstSeed; seed < endSeed; seed++) {
            final RosterHistory history = new RosterHistory(seed, Mistake.NONE);
            if (seed % 2 != 0) {
                history.withFilesTakenBack();
            }
            assertThat(history.run(STEPS)).as("seed %s", seed).isNull();
            changes += history.changes();
        }
        assertThat(changes).as("changes of the roster").isGreaterThan(endSeed - firstSeed);
    }

    private static void assertOneQuorateRingWhileDisksHang(final int firstSeed, final int endSeed) {
        for (int seed = firstSeed; seed < endSeed; seed++) {
            final RosterHistory history = new RosterHistory(seed, Mistake.NONE)
                    .withFilesTakenBack()
                    .withHungDisks(Clusters.range(1, 2 + seed % 3));

            assertThat(history.run(2 * STEPS)).as("seed %s", seed).isNull();
        }
    }

    /** Few histories need what a node forgets or has not stored: only these seeds are known to notice. */
    @Test
    void shouldNoticeALostRosterAndAPromiseThatIsNotOnDisk() {
        assertThat(new RosterHistory(31, Mistake.FORGETS_ROSTER).run(STEPS)).isNotNull();
        assertThat(new RosterHistory(754, Mistake.PROMISES_TOO_EARLY)
                        .withFilesTakenBack()
                        .run(STEPS))
                .contains("both quorate");
    }

    @Test
    void shouldNeedThePromiseAfterACrash() {
        assertThat(new RosterHistory(0, Mistake.NONE).withFilesTakenBack().crashAfterPromises())
                .isNull();
        assertThat(new RosterHistory(0, Mistake.FORGETS_PROMISE)
                        .withFilesTakenBack()
                        .crashAfterPromises())
                .contains("both quorate");
    }
}
