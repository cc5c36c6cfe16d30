/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.lock.LockTable.Acquire;
import io.totemic.lock.LockTable.Command;
import io.totemic.lock.LockTable.Event;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.LockTable.Release;
import io.totemic.lock.core.TableEffect;
import io.totemic.lock.core.TableEffect.Notice;
import io.totemic.lock.core.TableRequests;
import io.totemic.lock.core.TableState;
import io.totemic.lock.core.TableState.Outcome;
import io.totemic.lock.engine.Claims.Claim;
import io.totemic.lock.engine.LockTableMachine.Change;
import io.totemic.lock.engine.TableSignal.OwnerEnded;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The requests of actors, each of which has at most one for a key. Part of the actor of the table. */
final class ActorRequests {

    private final ActorContext<Command> context;
    private final Claims claims;
    private final TableStatus status;
    private final LockReplica<TableState, Change, Outcome> replica;
    private final TableRequests requests;
    private final Map<ActorRef<Event>, TreeMap<String, Long>> numbersOf = new HashMap<>();
    private final RepeatedRequests<Acquire, Event> repeated = new RepeatedRequests<>();

    ActorRequests(
            final ActorContext<Command> context,
            final Claims claims,
            final TableStatus status,
            final LockReplica<TableState, Change, Outcome> replica,
            final TableRequests requests) {
        this.context = context;
        this.claims = claims;
        this.status = status;
        this.replica = replica;
        this.requests = requests;
    }

    void onAcquire(final Acquire acquire) {
        if (status.ended().isPresent()
                && !numbersOf.getOrDefault(acquire.owner(), new TreeMap<>()).containsKey(acquire.key())) {
            acquire.owner().tell(status.notServing(acquire.key()));
            return;
        }
        final TreeMap<String, Long> numbers = numbersOf.computeIfAbsent(acquire.owner(), owner -> {
            context.watchWith(owner, new OwnerEnded(owner));
            return new TreeMap<>();
        });
        final Long earlier = numbers.get(acquire.key());
        if (earlier != null) {
            repeated.onRepeated(earlier, acquire)
                    .filter(standing -> requests.isShared(earlier) == (acquire.mode() == Mode.SHARED))
                    .ifPresent(acquire.owner()::tell);
            return;
        }
        numbers.put(
                acquire.key(),
                claims.add(
                        new Claim(acquire.key(), acquire.owner(), null, false, false),
                        acquire.mode(),
                        acquire.patience()));
    }

    /** Makes a request that has waited for the release before it; false if there is none. */
    boolean makeDueRequest() {
        final Optional<Acquire> due = repeated.takeDue();
        if (due.isPresent()) {
            onAcquire(due.get());
        }
        return due.isPresent();
    }

    void onRelease(final Release release) {
        final Long number =
                numbersOf.getOrDefault(release.owner(), new TreeMap<>()).get(release.key());
        if (number != null) {
            releaseAfterWrites(number);
        }
    }

    void onEnded(final ActorRef<Event> owner) {
        List.copyOf(numbersOf.getOrDefault(owner, new TreeMap<>()).values()).forEach(this::releaseAfterWrites);
    }

    private void releaseAfterWrites(final long number) {
        repeated.onRelease(number);
        replica.afterWrites(number, () -> claims.release(number));
    }

    void tell(final TableEffect.Tell effect, final Claim claim, final Event event) {
        if (effect.notice().isLast()) {
            forget(effect.requestNumber(), claim);
        } else if (effect.notice() == Notice.GRANTED || effect.notice() == Notice.SUSPENDED) {
            repeated.onTold(effect.requestNumber(), event);
        }
        claim.owner().tell(event);
    }

    private void forget(final long number, final Claim claim) {
        repeated.onOver(number);
        final TreeMap<String, Long> numbers = numbersOf.get(claim.owner());
        numbers.remove(claim.key());
        if (numbers.isEmpty()) {
            numbersOf.remove(claim.owner());
            context.unwatch(claim.owner());
        }
    }
}
