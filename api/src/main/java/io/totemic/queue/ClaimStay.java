/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.async.LockScope.Standing;
import io.totemic.async.OpenTerms;
import io.totemic.async.Stay;
import java.util.Optional;

/** The claim of a job as the term of its handler. Safe from any thread. */
final class ClaimStay implements Stay {

    private final OpenTerms ofConsumer;
    private final Delivery delivery;

    ClaimStay(final OpenTerms ofConsumer, final Delivery delivery) {
        this.ofConsumer = ofConsumer;
        this.delivery = delivery;
    }

    @Override
    public boolean guards(final OpenTerms terms) {
        return terms.equals(ofConsumer);
    }

    @Override
    public boolean binds() {
        return !delivery.verdict().getNow(false);
    }

    @Override
    public Optional<String> refusal() {
        return delivery.isLost()
                ? Optional.of("job " + delivery.claim().id()
                        + " was cancelled, or may have gone to another consumer: let its handler end")
                : Optional.empty();
    }

    @Override
    public Standing standing() {
        // A loss is reported before the claims are certain again, so that is read first.
        final boolean isCertain = delivery.line().areClaimsCertain();
        if (delivery.isLost()) {
            return Standing.LOST;
        }
        return isCertain || !binds() ? Standing.SAFE : Standing.IN_DOUBT;
    }
}
