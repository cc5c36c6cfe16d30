/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.map.FunctionLine;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.map.core.Claim;
import io.totemic.map.data.Bytes;
import io.totemic.map.engine.MapSignal.TurnOver;
import io.totemic.protocol.group.GroupMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The claims to which this node gives way. The first claim at a key has its turn, which each node times by itself, so a
 * function or a node that hangs holds up nobody for long. Source: {@code docs/decisions/0095-functions-take-turns.md}.
 */
final class Turns<K, V> {
    private final TimerScheduler<Command<K, V>> timers;
    private final Map<Bytes, List<Claim>> lines = new HashMap<>();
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
        lines.clear();
        for (final Claim claim : claims) {
            if (over.contains(claim)) {
                continue;
            }
            final List<Claim> line = lines.computeIfAbsent(claim.key(), key -> new ArrayList<>());
            line.add(claim);
            if (line.size() == 1 && begun.add(claim)) {
                final long lengthMs = Math.min(claim.lengthMs(), FunctionLine.LONGEST_TURN.toMillis());
                timers.startSingleTimer(claim, new TurnOver<>(claim), Duration.ofMillis(lengthMs));
            }
        }
    }

    /** Tells a claim of this replica from its others. */
    long newTicket() {
        return ++lastTicket;
    }

    /** The position of that claim in the line at this key; -1 if it is not in line. */
    int positionOf(final Bytes key, final GroupMember self, final long ticket) {
        final List<Claim> line = at(key);
        return IntStream.range(0, line.size())
                .filter(i -> line.get(i).isOf(self, ticket))
                .findFirst()
                .orElse(-1);
    }

    /** Whether the replicas still have that claim, even if its turn is over. */
    boolean isNoted(final GroupMember self, final long ticket) {
        return claims.stream().anyMatch(claim -> claim.isOf(self, ticket));
    }

    boolean isEmpty() {
        return lines.isEmpty();
    }

    /** The claims at this key whose turn is not over, oldest first. */
    List<Claim> at(final Bytes key) {
        return lines.getOrDefault(key, List.of());
    }

    boolean isInLine(final Claim claim) {
        return at(claim.key()).contains(claim);
    }
}
