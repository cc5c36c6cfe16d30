/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg;

import io.totemic.protocol.group.SendResult;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/** The messages that a member has sent on credit, until they are accepted. Used only on the ring loop. */
final class CreditLine {
    private final Deque<Cpg.MulticastOnCredit> batches = new ArrayDeque<>();
    private int takenOfFirst;

    void add(final Cpg.MulticastOnCredit batch) {
        batches.addLast(batch);
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }

    /** Offers the messages in order, until one is to be tried again. One that is refused for good is dropped. */
    void offerTo(final Function<byte[], SendResult> ring) {
        while (!batches.isEmpty()) {
            final List<byte[]> payloads = batches.getFirst().payloads();
            for (; takenOfFirst < payloads.size(); takenOfFirst++) {
                if (ring.apply(payloads.get(takenOfFirst)) instanceof SendResult.TryAgain) {
                    return;
                }
            }
            takenOfFirst = 0;
            batches.removeFirst().receipt().run();
        }
    }
}
