/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.journal.ServiceMeter;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The line of handshakes. The test plays the loop, which has not yet taken the results of the first steps. */
@Timeout(60)
final class HandshakesTest {
    private static final int PLACES = 2 * Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    private final BlockingQueue<Runnable> loop = new LinkedBlockingQueue<>();
    private final List<String> made = new CopyOnWriteArrayList<>();
    private final Handshakes handshakes = new Handshakes(loop::add, () -> null, new ServiceMeter());
    private Runnable lastResult;

    @BeforeEach
    void takeAllPlaces() throws InterruptedException {
        for (int i = 0; i < PLACES; i++) {
            handshakes.inTurn(true, handshakes.nextTicket(), () -> {});
            lastResult = loop.take();
        }
    }

    private Runnable inLine(final boolean isNew, final String name) {
        return handshakes.inTurn(isNew, handshakes.nextTicket(), () -> made.add(name));
    }

    /** Returns the result of the step that has got the place. */
    private Runnable afterTaking(final Runnable result) throws InterruptedException {
        result.run();
        return loop.take();
    }

    @Test
    void shouldMakeOneStepForEachResultThatTheLoopTakes() throws InterruptedException {
        inLine(true, "first");
        final Runnable leave = inLine(true, "gone");
        inLine(true, "second");

        final Runnable next = afterTaking(lastResult);
        assertThat(made).containsExactly("first");

        leave.run();
        afterTaking(next);
        assertThat(made).containsExactly("first", "second");
    }

    @Test
    void shouldLetAHandshakeThatIsHalfDoneComeBeforeNewOnes() throws InterruptedException {
        inLine(true, "new");
        inLine(false, "half done");

        afterTaking(afterTaking(lastResult));

        assertThat(made).containsExactly("half done", "new");
    }

    @Test
    void shouldPassOnThePlaceOfAStepThatFails() throws InterruptedException {
        handshakes.inTurn(true, handshakes.nextTicket(), () -> {
            throw new IllegalStateException("planted by the test");
        });
        inLine(true, "next");

        afterTaking(afterTaking(lastResult));

        assertThat(made).containsExactly("next");
    }
}
