/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static io.totemic.lock.LockTable.Mode.EXCLUSIVE;
import static io.totemic.lock.LockTable.Mode.SHARED;
import static io.totemic.simulation.histories.LockAct.Kind.ACQUIRE;
import static io.totemic.simulation.histories.LockAct.Kind.CONTINUE;
import static io.totemic.simulation.histories.LockAct.Kind.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.lock.LockTable.Mode;
import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LockActTest {

    private final List<Operation<LockAct, Boolean>> history = new ArrayList<>();

    @Test
    void shouldAcceptAGrantThatIsToldBeforeTheReleaseIsAnswered() {
        add(0, 1, ACQUIRE, 1, EXCLUSIVE, 1);
        add(2, 6, END, 1, EXCLUSIVE, 1);
        add(0, 4, ACQUIRE, 2, SHARED, 2);
        add(0, 5, ACQUIRE, 3, SHARED, 2);
        assertThat(mistake()).isNull();
    }

    @Test
    void shouldFindAGrantBeforeTheReleaseIsCalled() {
        add(0, 1, ACQUIRE, 1, SHARED, 1);
        add(2, 3, ACQUIRE, 2, EXCLUSIVE, 2);
        add(4, 5, END, 1, SHARED, 1);
        assertThat(mistake()).contains("not linearizable");
    }

    @Test
    void shouldFindAHolderThatContinuesAfterAnotherOne() {
        add(0, 1, ACQUIRE, 1, EXCLUSIVE, 1);
        add(0, 9, END, 1, EXCLUSIVE, 1);
        add(3, 4, ACQUIRE, 2, EXCLUSIVE, 2);
        add(5, 6, END, 2, EXCLUSIVE, 2);
        assertThat(mistake()).as("the first one may have lost the lock").isNull();
        add(7, 7, CONTINUE, 1, EXCLUSIVE, 1);
        assertThat(mistake()).contains("not linearizable");
    }

    private void add(
            final long fromNs,
            final long untilNs,
            final LockAct.Kind kind,
            final int request,
            final Mode mode,
            final long token) {
        history.add(new Operation<>(
                "client", fromNs, untilNs, new LockAct(kind, request, mode, new Place(1, token)), true));
    }

    private String mistake() {
        return new LinearizabilityChecker<>(LockAct.MODEL).mistakeOf(history);
    }
}
