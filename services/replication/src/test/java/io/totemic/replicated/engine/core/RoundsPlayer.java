/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupConfiguration;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.Position;
import io.totemic.protocol.group.SendResult;
import io.totemic.replicated.core.NewLife;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Brings the replica of node 2 into a phase, gives it one input of {@code rounds-table.txt}, and says what it does. */
final class RoundsPlayer {
    static final String TABLE = "rounds-table.txt";

    static final List<String> INPUTS = List.of(
            "new ring",
            "no quorum",
            "ring ends",
            "stands aside",
            "open",
            "stale open",
            "last report",
            "stale report",
            "begin",
            "snapshot",
            "snapshot at the end",
            "wrong tail",
            "transfer lost",
            "own fetch",
            "other fetch",
            "command",
            "own command",
            "own command at the end",
            "own command after a gap",
            "flood",
            "short of memory",
            "call",
            "depart",
            "a tick",
            "the time limit");

    private static final int SELF = 2;
    private static final int HELD_BYTES_MAX = 100;
    private static final long TICK_NS = 1_000_000_000;
    private static final ClusterId CLUSTER = new ClusterId(7);
    private static final ReplicaSet ALL_NODES = new ReplicaSet(CLUSTER, List.of(nodes(1, 2, 3)));

    private final Replica core = new Replica(
            member(SELF),
            new ReplicaSettings(0, 1000, 1000, HELD_BYTES_MAX, NewLife.WHEN_TOLD, false, false, false, false, false),
            new Replica.Past(0, 0, ClusterId.NONE, null, new LogTail(1000)));
    private final Effects<ReplicaEffect> effects = new Effects<>();
    private final List<String> seen = new ArrayList<>();
    private final List<Runnable> due = new ArrayList<>();

    private GroupConfiguration ring;
    private long ringSeq = 4;
    private int frames;
    private Round round;
    private ReplicaMessage.Tell ownReport;

    static String play(final String phase, final String input) {
        final RoundsPlayer player = new RoundsPlayer();
        player.reach(Phase.valueOf(phase));
        if (player.core.phase() != Phase.valueOf(phase)) {
            return "the preparation has led to " + player.core.phase();
        }
        player.seen.clear();
        try {
            player.give(input);
        } catch (final IllegalStateException cannotGoOn) {
            return "ends |";
        }
        return player.core.phase() + " | " + String.join(", ", player.seen);
    }

    private static GroupMember member(final int node) {
        return new GroupMember(NodeId.of(node), 1);
    }

    private static NodeSet nodes(final int... ids) {
        return NodeSet.copyOf(Arrays.stream(ids).mapToObj(NodeId::of).toList());
    }

    static AgreedRoster rosterOf(final ClusterId cluster) {
        return new AgreedRoster(
                cluster, true, 1, new TreeMap<>(Map.of(NodeId.of(1), 1, NodeId.of(2), 1, NodeId.of(3), 1)), 3);
    }

    /** All three replicas begin a state together. Then the ring changes, and the round gets as far as this phase. */
    private void reach(final Phase phase) {
        install(nodes(1, 2, 3), nodes(SELF));
        openAndReport();
        report(1, Version.UNKNOWN, false, false);
        report(3, Version.UNKNOWN, false, false);
        final Version own = core.version();
        final Version later = own.after(member(1), 1);
        switch (phase) {
            case IDLE -> install(nodes(SELF), nodes(SELF));
            case OPENING -> install(nodes(1, 2, 3), nodes(1, 2, 3));
            case REPORTING -> {
                install(nodes(1, 2, 3), nodes(1, 2, 3));
                openAndReport();
                report(1, own, true, false);
            }
            case NOT_ENOUGH, LACKING_RING -> {
                install(nodes(1, 2), nodes(SELF));
                openAndReport();
                report(1, phase == Phase.NOT_ENOUGH ? Version.UNKNOWN : own, false, phase == Phase.LACKING_RING);
            }
            case SHARING -> decideWith(Version.UNKNOWN, Version.UNKNOWN);
            case RECEIVING -> decideWith(later, Version.UNKNOWN);
            case BEHIND, OUTRUN -> decideWith(later, later);
            case IN_FORCE -> decideWith(own, own);
            case DISOWNED -> deliver(1, new ReplicaMessage.Open(ringSeq, 2, rosterOf(new ClusterId(8))));
        }
        deliver(SELF, command(1));
        if (phase == Phase.OUTRUN) {
            give("short of memory");
        }
    }

    private void decideWith(final Version ofFirst, final Version ofThird) {
        install(nodes(1, 2, 3), nodes(1, 2, 3));
        openAndReport();
        report(1, ofFirst, ofFirst.isKnown(), false);
        report(3, ofThird, ofThird.isKnown(), false);
    }

    private void give(final String input) {
        switch (input) {
            case "new ring" -> install(nodes(1, 2, 3), nodes(SELF));
            case "no quorum" -> install(nodes(SELF), nodes(SELF));
            case "ring ends" -> endRing();
            case "stands aside" -> deliver(SELF, new ReplicaMessage.Aside(1));
            case "open" -> deliver(1, new ReplicaMessage.Open(ringSeq, 9, rosterOf(CLUSTER)));
            case "stale open" -> deliver(1, new ReplicaMessage.Open(ringSeq - 4, 9, rosterOf(CLUSTER)));
            case "last report" -> report(3, core.version(), true, false);
            case "stale report" -> {
                round = new Round(ringSeq, member(1), 0);
                report(3, core.version(), true, false);
            }
            case "begin" -> deliver(1, new ReplicaMessage.Begin(round));
            case "snapshot" -> receive(Transfer.SNAPSHOT);
            case "snapshot at the end" -> {
                endRing();
                seen.clear();
                receive(Transfer.SNAPSHOT);
            }
            case "wrong tail" -> receive(Transfer.ENTRIES);
            case "transfer lost" -> core.onTransferLost(new Transfer(round, member(1), member(SELF)), effects);
            case "own fetch" -> {
                receive(Transfer.SNAPSHOT);
                seen.clear();
                deliver(SELF, new ReplicaMessage.Fetched(round, ReplicaMessage.Fetched.ALL));
            }
            case "other fetch" -> deliver(3, new ReplicaMessage.Fetched(round, ReplicaMessage.Fetched.ALL));
            case "command" -> deliver(1, command(2));
            case "own command" -> deliver(SELF, command(2));
            case "own command at the end" -> {
                endRing();
                seen.clear();
                deliver(SELF, command(2));
            }
            case "own command after a gap" -> {
                endRing();
                seen.clear();
                deliver(SELF, new byte[0]);
                deliver(SELF, command(2));
            }
            case "flood" -> deliver(1, new ReplicaMessage.Requests(List.of(Entry.write(2, new byte[HELD_BYTES_MAX]))));
            case "short of memory" -> core.onShortOfMemory(effects);
            case "call" -> core.onExecute(2, new byte[1], effects);
            case "depart" -> core.onDepart(effects);
            case "a tick" -> letTicksPass(1);
            case "the time limit" -> letTicksPass(Deadlines.TICKS_PER_LIMIT);
            default -> throw new IllegalArgumentException("there is no input " + input);
        }
        settle();
    }

    private void receive(final byte kind) {
        core.onTransferred(new Transfer(round, member(1), member(SELF)), new byte[] {kind, 0}, 2, effects);
        settle();
    }

    /** Like the actor, this ticks only while the replica says that it waits. */
    private void letTicksPass(final int ticks) {
        for (int tick = 1; tick <= ticks && core.isWaiting(); tick++) {
            core.onTick(tick * TICK_NS, Deadlines.TICKS_PER_LIMIT * TICK_NS, ReplicaMessage.Troubles.NONE, effects);
            settle();
        }
    }

    private static ReplicaMessage command(final long request) {
        return new ReplicaMessage.Requests(List.of(Entry.write(request, new byte[1])));
    }

    private void install(final NodeSet members, final NodeSet cameAlong) {
        ringSeq += 4;
        final RingId id = new RingId(members.lowest(), ringSeq);
        final boolean isQuorate = members.size() >= 2;
        if (isQuorate) {
            core.onRoster(id, rosterOf(CLUSTER), effects);
        }
        final QuorumVerdict.State state = isQuorate ? QuorumVerdict.State.QUORATE : QuorumVerdict.State.NOT_QUORATE;
        ring = new GroupConfiguration(
                GroupConfiguration.Kind.REGULAR,
                id,
                members,
                cameAlong,
                new QuorumVerdict(state, 3, members.size(), 2),
                Level.CURRENT);
        configure(ring);
    }

    private void endRing() {
        configure(new GroupConfiguration(
                GroupConfiguration.Kind.TRANSITIONAL,
                ring.ringId(),
                ring.nodes(),
                ring.nodes(),
                ring.verdict(),
                Level.CURRENT));
    }

    private void configure(final GroupConfiguration next) {
        final List<GroupMember> members = next.nodes().asList().stream()
                .map(node -> new GroupMember(node, 1))
                .toList();
        core.onConfiguration(
                new MemberEvent.ConfigurationChanged("group", next, members, new TreeMap<>(), new TreeMap<>()),
                effects);
        settle();
    }

    private void openAndReport() {
        round = new Round(ringSeq, member(1), 1);
        deliver(1, new ReplicaMessage.Open(ringSeq, 1, rosterOf(CLUSTER)));
        deliver(SELF, ownReport);
    }

    private void report(final int node, final Version version, final boolean isWitnessed, final boolean wasAside) {
        deliver(
                node,
                new ReplicaMessage.Tell(
                        round,
                        version,
                        isWitnessed,
                        NewLife.WHEN_TOLD,
                        new Provenance(
                                Provenance.Origin.VOLATILE, false, version.isKnown(), false, 0, wasAside, wasAside),
                        new Counting(version.isKnown() ? ALL_NODES : ReplicaSet.NONE, 0, true),
                        List.of(),
                        false,
                        false,
                        Mark.NONE,
                        Novelty.UNKNOWN));
    }

    private void deliver(final int sender, final ReplicaMessage message) {
        deliver(sender, message.encode());
    }

    private void deliver(final int sender, final byte[] bytes) {
        core.onDelivered(
                new MemberEvent.Delivered("group", member(sender), new Position(ring.ringId(), ++frames, 0), bytes),
                effects);
        settle();
    }

    private void settle() {
        effects.drainTo(this::note);
        while (!due.isEmpty()) {
            due.remove(0).run();
            effects.drainTo(this::note);
        }
    }

    private static String describe(final ReplicaMessage message) {
        return message instanceof ReplicaMessage.Overdue overdue
                ? "Overdue " + overdue.awaited().stream().map(GroupMember::node).toList()
                : message.getClass().getSimpleName();
    }

    /** Notes the effects that others can see, and answers those that await an answer. */
    private void note(final ReplicaEffect effect) {
        if (effect instanceof ReplicaEffect.Multicast sent) {
            seen.add("send " + describe(sent.message()));
            ownReport = sent.message() instanceof ReplicaMessage.Tell tell ? tell : ownReport;
            due.add(() -> core.onSendResult(SendResult.Accepted.INSTANCE, effects));
        } else if (effect instanceof StateEffect.Apply apply) {
            final String outcome = apply.isCertain() ? " done" : " unknown";
            seen.add(apply.ownRequest() == 0 ? "apply" : "apply " + apply.ownRequest() + outcome);
        } else if (effect instanceof ReplicaEffect.Refuse refuse) {
            seen.add(refuse.ownRequest() + " " + refuse.refusal().name().toLowerCase(Locale.ROOT));
        } else if (effect instanceof StateEffect.Retain) {
            seen.add("apply round");
        } else if (effect instanceof StateEffect.InstallSnapshot) {
            seen.add("install");
            due.add(() -> core.onInstalled(effects));
        } else if (effect instanceof ReplicaEffect.StoreLife life) {
            due.add(() -> core.onLifeStored(life.life(), effects));
        } else if (effect instanceof StateEffect.Forget
                || effect instanceof StateEffect.KeepCheckpoint
                || effect instanceof TransferStep
                || effect instanceof ReplicaEffect.BeginLife
                || effect instanceof ReplicaEffect.Depart) {
            seen.add(effect.getClass().getSimpleName());
        }
    }
}
