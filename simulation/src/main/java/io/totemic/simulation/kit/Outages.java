/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FaultKind;
import io.totemic.simulation.schedule.FaultProfile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Draws outages, one at a time, which last until the other nodes have taken over. Most bugs of applications need just
 * that, but the faults of a profile are shorter or overlap, so that often no node works at all.
 */
final class Outages {

    private static final long MS = 1_000_000L;

    /** A process takes at least this long to start again. */
    private static final long RESTART_NS = 200 * MS;

    /** What a node does after its outage must still fall into the run. */
    private static final long AFTERMATH_NS = 300 * MS;

    private enum Kind {
        PAUSE(FaultKind.PAUSE, 6),
        ISOLATION(FaultKind.PARTITION, 2),
        /** No part has a majority, so calls wait or fail everywhere. */
        SPLIT(FaultKind.PARTITION, 1),
        DEAFNESS(FaultKind.DEAF, 1),
        CRASH(FaultKind.CRASH, 1),
        KILL(FaultKind.CRASH, 3),
        /** All nodes crash, so only what is on disk is left. */
        BLACKOUT(FaultKind.CRASH, 1),
        LEAVE(FaultKind.LEAVE, 1);

        private final FaultKind inProfile;
        private final int cards;

        Kind(final FaultKind inProfile, final int cards) {
            this.inProfile = inProfile;
            this.cards = cards;
        }

        boolean isOfNetwork() {
            return this == ISOLATION || this == SPLIT || this == DEAFNESS;
        }

        Targets.Effect effect() {
            if (this == PAUSE) {
                return Targets.Effect.PAUSES;
            }
            return endsProcess() ? Targets.Effect.ENDS : Targets.Effect.DISTURBS;
        }

        boolean endsProcess() {
            return this != PAUSE && !isOfNetwork();
        }
    }

    private final FaultScript script;
    private final Targets targets;
    private final SplittableRandom random;
    private final NodeSet all;
    private final long noticedNs;
    private final long takeoverNs;
    private final List<Kind> kinds = new ArrayList<>();

    /** Kinds are dealt like cards, so that even a short run has different ones. */
    private final List<Kind> deck = new ArrayList<>();

    Outages(
            final FaultScript script,
            final Targets targets,
            final SplittableRandom random,
            final FaultProfile profile,
            final NodeSet all,
            final ClusterSettings settings) {
        this.script = script;
        this.targets = targets;
        this.random = random;
        this.all = all;
        noticedNs = settings.detection().toNanos() * 3 / 2;
        // With fewer than three nodes, nobody takes over.
        takeoverNs = all.size() > 2 ? settings.takeover().toNanos() : noticedNs;
        for (final Kind kind : Kind.values()) {
            if (profile.weights().getOrDefault(kind.inProfile, 0) > 0 && (all.size() > 1 || !kind.isOfNetwork())) {
                kinds.addAll(Collections.nCopies(kind.cards, kind));
            }
        }
    }

    /** Whether the profile has any outage for this cluster. */
    boolean exist() {
        return !kinds.isEmpty();
    }

    /** The shortest run in which an outage has an effect. */
    Duration shortestRun() {
        return Duration.ofNanos(kinds.stream().anyMatch(Kind::endsProcess) ? MS : noticedNs);
    }

    /** Lets the code get to work, as far as that leaves time for an outage. */
    void leadIn() {
        final long spareNs = script.leftNs() - longestNs();
        final long untilNs = script.nowNs() + Math.max(spareNs / 2, (script.leftNs() - noticedNs) / 8);
        script.awaitOneRing(untilNs - script.nowNs());
        script.pass(Math.min(untilNs - script.nowNs(), random.nextLong(500 * MS, 2_000 * MS)));
    }

    /** Draws one outage, which is cut short if the run has no time for a whole one. */
    void drawFirst() {
        if (!drawNext(0)) {
            final List<Kind> felt = kinds.stream()
                    .filter(kind -> kind.endsProcess() || script.leftNs() >= noticedNs)
                    .toList();
            final List<Kind> choices = felt.isEmpty() ? kinds : felt;
            inject(choices.get(random.nextInt(choices.size())));
        }
    }

    /** Draws an outage that leaves {@code reservedNs} of the run, and returns whether there was time for one. */
    boolean drawNext(final long reservedNs) {
        if (deck.isEmpty()) {
            deck.addAll(kinds);
            Collections.shuffle(deck, random);
        }
        for (int i = 0; i < deck.size(); i++) {
            if (shortestNs(deck.get(i)) + AFTERMATH_NS + reservedNs <= script.leftNs()) {
                inject(deck.remove(i));
                return true;
            }
        }
        return false;
    }

    private long longestNs() {
        return takeoverNs * 3 / 2 + FaultScript.AIM_WITHIN.toNanos();
    }

    /** The others hear at once of a node that leaves or is killed. */
    private long shortestNs(final Kind kind) {
        return switch (kind) {
            case KILL, LEAVE, BLACKOUT -> RESTART_NS;
            case CRASH -> all.size() > 2 ? takeoverNs : RESTART_NS;
            case SPLIT -> noticedNs;
            case PAUSE, ISOLATION, DEAFNESS -> takeoverNs + 300 * MS;
        };
    }

    private void inject(final Kind kind) {
        final long shortestNs = shortestNs(kind);
        final long roomNs = Math.max(shortestNs, script.leftNs() - AFTERMATH_NS - FaultScript.AIM_WITHIN.toNanos());
        final long lengthNs = Math.min(roomNs, shortestNs + random.nextLong(800 * MS)) / MS * MS;
        final Targets.Target target = targets.choose(all, kind.effect());
        final NodeId node = target.node();
        final NodeSet alone = NodeSet.of(node);
        final NodeSet others = all.minus(node);
        final Action fault = switch (kind) {
            case PAUSE -> new Action.Pause(node, lengthNs);
            case ISOLATION -> new Action.Partition(List.of(alone, others));
            case SPLIT ->
                new Action.Partition(all.asList().stream().map(NodeSet::of).toList());
            case DEAFNESS -> new Action.Cut(others, alone);
            case CRASH, BLACKOUT -> new Action.Crash(node);
            case KILL -> new Action.Kill(node);
            case LEAVE -> new Action.HandOver(node);
        };
        script.strike(target, lengthNs, fault);
        if (kind == Kind.BLACKOUT) {
            others.forEach(other -> script.apply(new Action.Crash(other)));
        }
        script.pass(lengthNs);
        switch (kind) {
            case PAUSE -> {}
            case ISOLATION, SPLIT -> script.apply(new Action.Join());
            case DEAFNESS -> script.apply(new Action.Mend(others, alone));
            case CRASH, KILL, LEAVE -> script.apply(new Action.Start(node));
            case BLACKOUT -> all.forEach(each -> script.apply(new Action.Start(each)));
        }
        // Without this node, the next outage would leave no majority that could take over.
        script.pass(100 * MS);
        script.awaitOneRing(3 * takeoverNs);
        script.pass(random.nextLong(100 * MS, 600 * MS));
    }
}
