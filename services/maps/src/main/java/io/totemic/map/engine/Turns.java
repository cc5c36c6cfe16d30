/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.map.FunctionLine;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.map.core.Claim;
import io.totemic.map.data.Reach;
import io.totemic.map.engine.MapSignal.TurnOver;
import io.totemic.protocol.group.GroupMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The claims to which this node gives way. A claim has its turn when no earlier one excludes it, so claims never wait
 * for each other in a circle. Each node times a turn by itself, so a function or a node that hangs holds up nobody for
 * long. Source: {@code docs/decisions/0095-functions-take-turns.md}.
 */
final class Turns<K, V> {
    enum Position {
        NOT_IN_LINE,
        WAITING,
        HAS_TURN
    }

    private final TimerScheduler<Command<K, V>> timers;

    /** The claims whose turn is not over, oldest first. */
    private final List<Claim> line = new ArrayList<>();

    private final Set<Claim> begun = new LinkedHashSet<>();
    private final Set<Claim> over = new HashSet<>();
    private List<Claim> claims = List.of();
    private long lastTicket;

    Turns(final TimerScheduler<Command<K, V>> timers) {
        this.timers = timers;
    }

    /** Returns whether the claims have changed. */
    boolean onClaims(final List<Claim> now) {
        if (now.equals(claims)) {
            return false;
        }
        claims = now;
        final Set<Claim> all = new HashSet<>(now);
        begun.stream().filter(claim -> !all.contains(claim)).forEach(timers::cancel);
        begun.retainAll(all);
        over.retainAll(all);
        lineUp();
        return true;
    }

    void onOver(final Claim claim) {
        over.add(claim);
        lineUp();
    }

    private void lineUp() {
        line.clear();
        for (final Claim claim : claims) {
            if (over.contains(claim)) {
                continue;
            }
            line.add(claim);
            if (!begun.contains(claim) && !waits(claim)) {
                begun.add(claim);
                final long lengthMs = Math.min(claim.lengthMs(), FunctionLine.LONGEST_TURN.toMillis());
                timers.startSingleTimer(claim, new TurnOver<>(claim), Duration.ofMillis(lengthMs));
            }
        }
    }

    /** Tells a claim of this replica from its others. */
    long newTicket() {
        return ++lastTicket;
    }

    private boolean waits(final Claim claim) {
        return line.stream()
                .takeWhile(earlier -> !earlier.equals(claim))
                .anyMatch(earlier -> earlier.reach().excludes(claim.reach()));
    }

    /** Where that claim stands. */
    Position positionOf(final GroupMember self, final long ticket) {
        return line.stream()
                .filter(claim -> claim.isOf(self, ticket))
                .findFirst()
                .map(claim -> begun.contains(claim) ? Position.HAS_TURN : Position.WAITING)
                .orElse(Position.NOT_IN_LINE);
    }

    /** Whether the replicas still have that claim, even if its turn is over. */
    boolean isNoted(final GroupMember self, final long ticket) {
        return claims.stream().anyMatch(claim -> claim.isOf(self, ticket));
    }

    boolean isEmpty() {
        return line.isEmpty();
    }

    /** The claims at any of these keys whose turn is not over, oldest first. */
    List<Claim> at(final Supplier<Reach> keys) {
        if (line.isEmpty()) {
            return List.of();
        }
        final Reach reach = keys.get();
        return line.stream().filter(claim -> claim.reach().overlaps(reach)).toList();
    }

    boolean isInLine(final Claim claim) {
        return line.contains(claim);
    }
}
