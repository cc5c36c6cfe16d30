/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.core.Owner;
import io.totemic.lock.core.TableEffect;
import io.totemic.lock.core.TableRequests;
import io.totemic.lock.engine.Claims.Claim;
import io.totemic.lock.engine.TableSignal.Call;
import io.totemic.protocol.Effects;
import io.totemic.protocol.group.GroupMember;

/** The requests of the sessions of clients, which can move to another node. Part of the actor of the table. */
final class GuestRequests implements HostedGuests.Table {

    private final Claims claims;
    private final TableRequests requests;
    private final Effects<TableEffect> effects;

    GuestRequests(final Claims claims, final TableRequests requests, final Effects<TableEffect> effects) {
        this.claims = claims;
        this.requests = requests;
        this.effects = effects;
    }

    @Override
    public void add(final TableSignal.OfGuest request, final Owner owner) {
        final Call call = request.call();
        if (requests.isKnown(owner) || call.caller().isReleased()) {
            call.caller().onDetached();
            return;
        }
        final String key = call.caller().key();
        final long number = requests.onAcquire(
                key,
                call.mode() == Mode.SHARED,
                RequestTimers.isPatient(call.patience()),
                owner,
                request.wasHeld(),
                effects);
        call.caller()
                .onAccepted(claims.await(number, new Claim(key, null, call.caller(), true, true), call.patience()));
    }

    @Override
    public void onListed(final GroupMember guest) {
        requests.onGuestListed(guest, effects);
    }

    @Override
    public void onGone(final GroupMember guest) {
        requests.onGuestGone(guest).forEach(claims::detach);
    }
}
