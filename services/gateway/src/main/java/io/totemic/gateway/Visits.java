/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.async.LockScope;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.spi.OpenState;
import io.totemic.spi.Visit;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * The states of which one lasting session is a guest, while this node is its host. Part of the actor, except for
 * {@link #standing}.
 */
final class Visits implements LockScope.Holding {

    static final String REVOKED = "an operator has ended the session";

    private record Attached(Visit visit, OpenState state, CompletableFuture<Answer> whenHosted) {}

    final Visit.Identity identity;

    private final Runnable onNews;
    private final LockScope underLock = new LockScope(List.of(this));
    private final Map<StateName, Attached> byState = new LinkedHashMap<>();
    private final List<Visit> ofTables = new CopyOnWriteArrayList<>();

    /** A state stays lost for the rest of the epoch. A late write must not find a new guest that has forgotten it. */
    private final Set<StateName> lost = new LinkedHashSet<>();

    private Optional<String> endedBecause = Optional.empty();
    private boolean isDisplaced;
    private volatile boolean isOver;

    Visits(final Visit.Identity identity, final Runnable onNews) {
        this.identity = identity;
        this.onNews = onNews;
    }

    /** Begins the visit of a state that has the session already, or takes it as a new guest. */
    Visit begin(final StateName name, final OpenState state, final boolean isFirst) {
        final Visit visit = new Visit(identity, isFirst, onNews);
        byState.put(name, new Attached(visit, state, new CompletableFuture<>()));
        if (name.isTable()) {
            ofTables.add(visit);
        }
        visit.begin(state);
        return visit;
    }

    /** The client has named a state that this node does not have. */
    void onAbsent(final StateName name) {
        lost.add(name);
    }

    /** Completes when the session is a guest of the state, or will not be in this epoch. */
    CompletionStage<Answer> attach(final SessionCall.Attach call, final OpenState state) {
        if (!state.hasGuests()) {
            return CompletableFuture.completedFuture(
                    Refusal.NOT_RESUMABLE.because(call.state() + " knows no sessions"));
        }
        if (lost.contains(call.state())) {
            return CompletableFuture.completedFuture(lossOf(call.state()));
        }
        if (!byState.containsKey(call.state())) {
            if (byState.size() + lost.size() >= Limits.STATES_IN_SESSION_MAX) {
                return CompletableFuture.completedFuture(Refusal.TOO_MANY_STATES.because("a session can use at most "
                        + Limits.STATES_IN_SESSION_MAX + " states: spread them over several clients"));
            }
            state.onListed(begin(call.state(), state, true));
        }
        final Attached attached = byState.get(call.state());
        Optional.ofNullable(call.answeredBelow()).ifPresent(attached.visit::forgetBelow);
        return attached.whenHosted;
    }

    private static Answer lossOf(final StateName state) {
        return Refusal.NOT_ATTACHED.because(
                state + " has lost the session, or has no room for it: resume the session without it");
    }

    /** The visit, if the client may have been told that it is attached. */
    Optional<Visit> find(final StateName state) {
        return Optional.ofNullable(byState.get(state)).map(Attached::visit).filter(visit -> !visit.mayCreate());
    }

    LockScope scopeOf(final boolean isUnderLock) {
        return isUnderLock ? underLock : LockScope.NONE;
    }

    /** Never in doubt, which would hold up the writes of all other clients. This one repeats its write. */
    @Override
    public LockScope.Standing standing() {
        return !isOver && ofTables.stream().allMatch(Visit::isInForce)
                ? LockScope.Standing.SAFE
                : LockScope.Standing.LOST;
    }

    /** Takes note of what the states have said. Returns whether one has lost the session since the last call. */
    boolean review(final Predicate<OpenState> hasLocksIn) {
        final int before = lost.size();
        byState.forEach((name, attached) -> {
            switch (attached.visit.standing()) {
                case HOSTED -> attached.whenHosted.complete(new Answer.Done());
                case ABSENT -> lost.add(name);
                case DISPLACED -> onDisplaced(name, attached.state, hasLocksIn);
                case REVOKED -> endedBecause = Optional.of(REVOKED);
                case ATTACHING -> {}
            }
            if (attached.state.isClosed() && !attached.visit.standing().isFinal()) {
                // Its actor may have stopped before it has heard of the visit.
                onDisplaced(name, attached.state, hasLocksIn);
            }
        });
        if (lost.size() > before) {
            lost.stream()
                    .map(byState::remove)
                    .filter(Objects::nonNull)
                    .forEach(attached -> attached.whenHosted.complete(
                            Refusal.NOT_ATTACHED.because("the state has lost the session, or has no room for it")));
        }
        return lost.size() > before;
    }

    /** Keepers close a table that has no locks, and that is no reason to move. */
    private void onDisplaced(final StateName name, final OpenState state, final Predicate<OpenState> hasLocksIn) {
        if (name.isTable() && state.isClosed() && !hasLocksIn.test(state)) {
            lost.add(name);
        } else {
            isDisplaced = true;
        }
    }

    /** Why no node takes the session any more; empty if it lasts. */
    Optional<String> endedBecause() {
        return endedBecause;
    }

    /** Whether the client has gone on elsewhere, or must. */
    boolean isDisplaced() {
        return isDisplaced;
    }

    Set<StateName> lost() {
        return lost;
    }

    Set<StateName> states() {
        return byState.keySet();
    }

    /** Whether the states would refuse a write that an earlier host of the session still sends. */
    boolean haveLeftEarlierHosts() {
        return byState.entrySet().stream()
                .filter(each -> !each.getKey().isTable())
                .map(each -> each.getValue().visit)
                .allMatch(visit -> visit.isHosted() || visit.mayCreate());
    }

    /** Completes when all states have confirmed that the session is closed. */
    CompletableFuture<Void> whenGone() {
        return CompletableFuture.allOf(byState.values().stream()
                .map(attached -> attached.visit.whenGone().toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
    }

    /** No write under a lock of this session is sent any more. */
    void stopWrites() {
        isOver = true;
    }

    void end(final Visit.Ending how) {
        for (final Attached attached : byState.values()) {
            attached.visit.end(how);
            attached.whenHosted.complete(Answer.SessionEnded.HERE);
        }
    }
}
