/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds out whether a node will count by its file, if all nodes of that file start with it. The nodes of the stored
 * roster are supposed to have stored the same as this one, the others nothing, and a device to cast its vote.
 *
 * <p>It plays the first ring with the vote count of a real node, so it cannot disagree with the rules. The nodes may
 * also meet one after another. A new node that joins a quorate ring takes over its roster, and so is not new any more
 * when the last node comes. That order is played too.
 */
public final class StartRehearsal {
    private final VoteQuorumSettings file;
    private final RosterRecord stored;
    private final boolean hasData;
    private final NodeSet members;
    private final NodeSet informed;
    private final RingId ring;
    private final RingTally own;
    private final Effects<QuorumEffect> effects = new Effects<>();

    /** What goes wrong if all nodes of the file start. */
    enum Outcome {
        NOT_IN_FORCE,
        STATE_LEFT_BEHIND,
        DEPENDS_ON_ORDER
    }

    /** A ring of these members, in which the informed ones have stored the roster of this node. */
    private StartRehearsal(
            final VoteQuorumSettings file,
            final RosterRecord stored,
            final boolean hasData,
            final NodeSet members,
            final NodeSet informed) {
        this.file = file;
        this.stored = stored;
        this.hasData = hasData;
        this.members = members;
        this.informed = informed;
        final long lastSeq = Math.max(
                stored.identity().ringSeq(),
                stored.pledge().map(RosterRecord.Pledge::ringSeq).orElse(0L));
        ring = new RingId(members.lowest(), lastSeq + 4);
        own = started(file.self());
    }

    /**
     * Why the cluster will not go on by this file, with the remedy; empty if it will.
     *
     * @param stored what the node has stored of the roster
     * @param hasData whether it has replicated state
     */
    public static Optional<String> obstacle(
            final VoteQuorumSettings file, final RosterRecord stored, final boolean hasData) {
        final boolean isUnchanged =
                stored.agreed().equals(file.roster()) && stored.pledge().isEmpty();
        if (!file.hasProvider() || !file.votes().containsKey(file.self()) || stored.number() == 0 || isUnchanged) {
            return Optional.empty();
        }
        final NodeSet all = file.roster().nodes();
        final NodeSet old = stored.agreed().nodes().plus(file.self());
        return new StartRehearsal(file, stored, hasData, all, old)
                .play()
                .or(() -> obstacleIfOneIsLate(file, stored, hasData, old));
    }

    private static Optional<String> obstacleIfOneIsLate(
            final VoteQuorumSettings file, final RosterRecord stored, final boolean hasData, final NodeSet old) {
        final NodeSet all = file.roster().nodes();
        for (final NodeId late : all.minus(old)) {
            final NodeSet early = all.minus(late);
            final StartRehearsal first = new StartRehearsal(file, stored, hasData, early, old);
            if (first.play().isPresent()
                    && first.own.status().explanation().verdict().isQuorate()
                    && new StartRehearsal(file, stored, hasData, all, early)
                            .play()
                            .isPresent()) {
                return Optional.of(RosterNotices.beforeStart(file.roster(), stored.agreed(), Outcome.DEPENDS_ON_ORDER));
            }
        }
        return Optional.empty();
    }

    private RingTally started(final NodeId node) {
        final boolean isOld = informed.contains(node);
        return new RingTally(
                file.seenFrom(node),
                new NodeMemory(
                        isOld ? Optional.of(stored) : Optional.empty(),
                        false,
                        LostRoster.UNKNOWN,
                        0,
                        () -> isOld && hasData));
    }

    private Optional<String> play() {
        synchronise();
        file.device()
                .ifPresent(device -> sayAll(new QuorumMessage.DeviceReport(
                        ring.seq(),
                        NodeFlags.DEVICE_REGISTERED | NodeFlags.DEVICE_ALIVE | NodeFlags.DEVICE_CAST_VOTE,
                        device.votes())));
        // At most two changes follow: one that was open, and that to the file.
        sayAll(new QuorumMessage.RosterPledged(stored.number() + 1, ring.seq()));
        sayAll(new QuorumMessage.RosterPledged(stored.number() + 2, ring.seq()));
        final QuorumStatus status = own.status();
        final boolean isFileInForce =
                own.settledCount().isPresent() && own.countedBy().roster().equals(file.roster());
        final boolean isDataLeftBehind = hasData
                && stored.identity().isSettled()
                && !status.roster().cluster().equals(stored.cluster());
        if (isFileInForce && !isDataLeftBehind) {
            return Optional.empty();
        }
        return Optional.of(RosterNotices.beforeStart(
                file.roster(), stored.agreed(), isFileInForce ? Outcome.STATE_LEFT_BEHIND : Outcome.NOT_IN_FORCE));
    }

    private void synchronise() {
        final RegularConfiguration configuration = new RegularConfiguration(ring, members, members, Level.CURRENT);
        final TreeMap<NodeId, byte[]> contributions = new TreeMap<>();
        for (final NodeId member : members) {
            (member.equals(file.self()) ? own : started(member)).onConfiguration(configuration, 0, effects);
            effects.drainTo(effect -> {
                if (effect instanceof QuorumEffect.Contribute made) {
                    contributions.put(member, made.contribution());
                }
            });
        }
        own.onSynchronised(contributions, effects);
        effects.clear();
    }

    private void sayAll(final QuorumMessage message) {
        for (final NodeId member : members) {
            own.onMessages(List.of(new SaidMessage(member, QuorumCodec.encode(message))), effects);
            effects.clear();
        }
    }
}
