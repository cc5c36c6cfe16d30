/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.lock.core.LockEffect.Ask;
import io.totemic.lock.core.LockEffect.CompareLater;
import io.totemic.lock.core.LockEffect.Request;
import io.totemic.lock.core.LockEffect.TellGranted;
import io.totemic.lock.core.LockEffect.TellLost;
import io.totemic.lock.core.LockEffect.TellReleased;
import io.totemic.lock.core.LockEffect.TellSuspended;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LockRequestsTest {

    private static final GroupMember SELF = new GroupMember(NodeId.of(1), 1);
    private static final Owner OTHER = new Owner(new GroupMember(NodeId.of(2), 1), 1);
    private static final Place TOKEN = new Place(1, 5);

    private final Effects<LockEffect> effects = new Effects<>();
    private final LockRequests requests = new LockRequests();
    private LockState held;
    private long request;

    @BeforeEach
    void acquire() {
        request = requests.onAcquire(effects);
        held = LockState.FREE.acquire(new Owner(SELF, request), TOKEN);
        expect();
    }

    @Test
    void shouldAskWhenTheStateIsInForceAndOnlyOnce() {
        requests.onState(LockState.FREE, Place.NONE, SELF, effects);
        expect(new Ask(request, Request.ACQUIRE));

        requests.onState(LockState.FREE, Place.NONE, SELF, effects);
        expect();
    }

    @Test
    void shouldAskAgainWhenItWasNotDone() {
        requests.onState(LockState.FREE, Place.NONE, SELF, effects);
        effects.clear();

        requests.onAnswered(request, false, effects);
        expect(new CompareLater());
        requests.compare(effects);
        expect(new Ask(request, Request.ACQUIRE));
    }

    @Test
    void shouldTellOfAGrantOnlyWhenWhoeverWasCutOffHasNoticed() {
        requests.onState(held, Place.NONE, SELF, effects);
        expect();

        requests.onSettled(effects);
        expect(new TellGranted(request, TOKEN));
    }

    @Test
    void shouldBeginToWaitAnewWhenTheReplicasHaveAgreedAnew() {
        requests.onState(held, Place.NONE, SELF, effects);
        requests.onAgreeing();
        requests.onSettled(effects);
        requests.onState(held, Place.NONE, SELF, effects);

        expect();
    }

    @Test
    void shouldSuspendAtOnceAndGoOnIfNobodyElseHadIt() {
        grant();

        requests.onSuspended(effects);
        expect(new TellSuspended(request));
        requests.onSuspended(effects);
        expect();

        requests.onState(held, new Place(1, 6), SELF, effects);
        expect(new TellGranted(request, new Place(1, 6)));
    }

    @Test
    void shouldGoOnWithThePlaceOfTheLastChangeAsAGreaterToken() {
        grant();
        requests.onSuspended(effects);
        effects.clear();
        final Place later = new Place(1, 6);

        requests.onState(held, later, SELF, effects);
        expect(new TellGranted(request, later));
        requests.onSuspended(effects);
        effects.clear();

        requests.onState(held, later, SELF, effects);
        expect(new Ask(request, Request.ADVANCE));
        requests.onState(held, new Place(1, 7), SELF, effects);
        expect(new TellGranted(request, new Place(1, 7)));
    }

    @Test
    void shouldTellThatItIsLost() {
        grant();
        requests.onSuspended(effects);
        effects.clear();

        requests.onState(LockState.FREE.acquire(OTHER, new Place(1, 9)), Place.NONE, SELF, effects);
        expect(new TellLost(request));
        requests.onState(LockState.FREE, Place.NONE, SELF, effects);
        expect();
    }

    @Test
    void shouldRelease() {
        grant();

        requests.onRelease(request, effects);
        expect(new Ask(request, Request.RELEASE));
        requests.onState(LockState.FREE, Place.NONE, SELF, effects);
        expect();
        requests.onAnswered(request, true, effects);
        expect(new TellReleased(request));
    }

    @Test
    void shouldNotReleaseBeforeTheOutcomeOfTheRequestIsKnown() {
        requests.onState(LockState.FREE, Place.NONE, SELF, effects);
        effects.clear();

        requests.onRelease(request, effects);
        expect();
        requests.onState(held, Place.NONE, SELF, effects);
        expect();
        requests.onAnswered(request, true, effects);
        expect(new Ask(request, Request.RELEASE));
    }

    /** The answer and the new state take different ways. Otherwise nobody else would ever be granted the lock. */
    @Test
    void shouldReleaseARequestThatArrivesAfterItWasWithdrawn() {
        requests.onState(LockState.FREE, Place.NONE, SELF, effects);
        requests.onRelease(request, effects);
        effects.clear();
        requests.onAnswered(request, true, effects);
        expect(new TellReleased(request));

        requests.onState(held, Place.NONE, SELF, effects);
        expect(new Ask(request, Request.RELEASE));
        requests.onAnswered(request, true, effects);
        requests.onState(LockState.FREE, Place.NONE, SELF, effects);
        expect(new Ask(request, Request.RELEASE));
    }

    private void grant() {
        requests.onState(held, Place.NONE, SELF, effects);
        requests.onSettled(effects);
        effects.clear();
    }

    private void expect(final LockEffect... expected) {
        assertThat(effects.asList()).containsExactly(expected);
        effects.clear();
    }
}
