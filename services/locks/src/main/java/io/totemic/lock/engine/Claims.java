/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.NamePrefix;
import io.totemic.async.OpenTerm;
import io.totemic.lock.LockTable.Event;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.core.TableEffect;
import io.totemic.lock.core.TableRequests;
import io.totemic.lock.core.TableState;
import io.totemic.lock.core.TableState.Outcome;
import io.totemic.lock.engine.LockTableMachine.Change;
import io.totemic.protocol.Effects;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;

/** The open requests of a table on one node, and what their grants guard there. Part of the actor of the table. */
final class Claims {

    /** A request, either of an actor or of a caller. The lock of a guest neither guards nor holds up this node. */
    record Claim(String key, ActorRef<Event> owner, Caller caller, boolean isOfClient, boolean isOfGuest) {}

    private final RequestTimers timers;
    private final Holders holders;
    private final ShownTokens shownTokens;

    /** Makes the name of a fence from the key of its lock. */
    private final NamePrefix fences;

    private final LockReplica<TableState, Change, Outcome> replica;
    private final TableRequests requests;
    private final Effects<TableEffect> effects;
    private final TreeMap<Long, Claim> claims = new TreeMap<>();

    Claims(
            final RequestTimers timers,
            final Holders holders,
            final ShownTokens shownTokens,
            final NamePrefix fences,
            final LockReplica<TableState, Change, Outcome> replica,
            final TableRequests requests,
            final Effects<TableEffect> effects) {
        this.timers = timers;
        this.holders = holders;
        this.shownTokens = shownTokens;
        this.fences = fences;
        this.replica = replica;
        this.requests = requests;
        this.effects = effects;
    }

    long add(final Claim claim, final Mode mode, final Duration patience) {
        return await(
                requests.onAcquire(
                        claim.key, mode == Mode.SHARED, RequestTimers.isPatient(patience), claim.isOfClient, effects),
                claim,
                patience);
    }

    /** Notes a request that {@link TableRequests} know by this number. */
    long await(final long number, final Claim claim, final Duration patience) {
        claims.put(number, claim);
        timers.start(number, patience);
        return number;
    }

    /** Null if the request is over. */
    Claim get(final long number) {
        return claims.get(number);
    }

    boolean isOpen(final Caller caller) {
        final Claim claim = claims.get(caller.number());
        return claim != null && caller.equals(claim.caller);
    }

    List<Caller> callers() {
        return claims.values().stream()
                .map(Claim::caller)
                .filter(Objects::nonNull)
                .toList();
    }

    void release(final long number) {
        shownTokens.hide(number);
        replica.writes.onOver(number, false);
        requests.onRelease(number, effects);
        holders.onOver(number);
    }

    /** The request goes on at another node, so nothing is released. */
    void detach(final long number) {
        timers.cancel(number);
        shownTokens.hide(number);
        Optional.ofNullable(claims.remove(number)).ifPresent(claim -> claim.caller.onDetached());
    }

    void onGranted(final long number, final Claim claim, final Place token, final BooleanSupplier isHeld) {
        if (!claim.isOfGuest) {
            final OpenTerm term = replica.writes.onGranted(number);
            // A thread or an office says itself who works in its term.
            if (claim.caller == null || claim.isOfClient || !claim.caller.isAwaited()) {
                term.share();
            }
            Optional.ofNullable(claim.caller).ifPresent(caller -> caller.onTerm(term));
            holders.onGranted(number, claim.owner);
        }
        shownTokens.show(number, fences.resolve(claim.key), token, isHeld);
    }

    void onOver(final long number, final boolean isLost) {
        replica.writes.onOver(number, isLost);
        timers.cancel(number);
        claims.remove(number);
        holders.onOver(number);
        shownTokens.hide(number);
    }
}
