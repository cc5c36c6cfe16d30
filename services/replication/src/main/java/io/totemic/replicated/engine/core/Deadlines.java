/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.group.GroupMember;
import java.util.List;

/**
 * What a replica does when it has waited too long. It counts ticks, which come {@value #TICKS_PER_LIMIT} times in the
 * time limit of replicas as long as it waits for anything.
 *
 * <table>
 *   <caption>Waits</caption>
 *   <tr><th>for<th>after<th>it
 *   <tr><td>a round, a report or a transfer<td>half a limit<td>tells the nodes of those members, see {@link Vigil}
 *   <tr><td>members that stand aside<td>half a limit<td>calls them back
 *   <tr><td>a ring on which reopened states count<td>half a limit<td>asks for one
 *   <tr><td>the disks of a majority<td>a limit<td>calls members back; a tick after the ring has carried that call,
 *       has banned nodes admitted
 *   <tr><td>its own return<td>a tick, then 1 to 16 limits<td>takes part again
 * </table>
 */
public final class Deadlines {
    /** How many ticks the time limit has. */
    public static final int TICKS_PER_LIMIT = 4;

    private static final int TICKS_FOR_MEMBERS = TICKS_PER_LIMIT / 2;
    private static final int TICKS_ASIDE_MAX = 16 * TICKS_PER_LIMIT;

    /** A replica that has taken part for so many limits begins again with the shortest absence. */
    private static final int LIMITS_UNTIL_FORGIVEN = 100;

    private final GroupMember self;
    private final Rounds rounds;
    private final Attendance attendance;
    private final Outbox outbox;
    private ReplicaMessage.Troubles troubles = ReplicaMessage.Troubles.NONE;
    private long progress;
    private int idleTicks;

    /** Whether the ring has carried a notice of this replica since the last tick. */
    private boolean isRingMoving;

    private int ticksAside;
    private int nextAbsenceTicks;
    private long returnedNs;
    private boolean isReturning;

    Deadlines(final GroupMember self, final Rounds rounds, final Attendance attendance, final Outbox outbox) {
        this.self = self;
        this.rounds = rounds;
        this.attendance = attendance;
        this.outbox = outbox;
    }

    boolean isWaiting() {
        return attendance.isAside(self)
                || hasUntoldTroubles()
                || rounds.isAwaitingMembers()
                || rounds.isAwaitingDisks()
                || (rounds.isShort() && (attendance.isAnyAside() || rounds.lacksOnlyARing()));
    }

    void onTick(final long nowNs, final long limitNs, final Effects<ReplicaEffect> out) {
        if (attendance.isAside(self)) {
            onTickAside(nowNs, limitNs);
            return;
        }
        idleTicks = progress == rounds.progress() && isWaiting() ? idleTicks + 1 : 0;
        progress = rounds.progress();
        // While the ring stands still, no disk is missing, and a sick node that was called back would only do harm.
        if (isRingMoving && idleTicks >= TICKS_PER_LIMIT && rounds.isAwaitingDisks()) {
            out.add(new ReplicaEffect.Ask(ReplicaEffect.Need.ABSENT_NODES));
        }
        isRingMoving = false;
        if (idleTicks > 0 && idleTicks % TICKS_FOR_MEMBERS == 0) {
            onWaitedTooLong(out);
        }
    }

    private void onWaitedTooLong(final Effects<ReplicaEffect> out) {
        if (rounds.isAwaitingMembers()) {
            final List<GroupMember> awaited = rounds.awaitedMembers();
            outbox.add(new ReplicaMessage.Overdue(awaited, rounds.canSpare(awaited)));
        } else if (rounds.isShort() && attendance.isAnyAside() && !rounds.lacksOnlyARing()) {
            outbox.add(new ReplicaMessage.Overdue(List.of(), false));
        } else if (rounds.lacksOnlyARing() && rounds.isFirst()) {
            out.add(new ReplicaEffect.Ask(ReplicaEffect.Need.NEW_RING));
        }
        if (rounds.isAwaitingDisks() && idleTicks % TICKS_PER_LIMIT == 0) {
            outbox.add(new ReplicaMessage.Overdue(rounds.otherMembers(), false));
        }
    }

    /** A member has said that it waits too long. */
    void onOverdue(final GroupMember sender) {
        isRingMoving |= sender.equals(self);
        comeBack();
    }

    /** Each return costs the others a round, so a replica that keeps stalling stays away for longer. */
    private void onTickAside(final long nowNs, final long limitNs) {
        if (nowNs - returnedNs > LIMITS_UNTIL_FORGIVEN * limitNs) {
            nextAbsenceTicks = 0;
        }
        if (!isReturning && ++ticksAside >= nextAbsenceTicks) {
            returnedNs = nowNs;
            nextAbsenceTicks = Math.min(TICKS_ASIDE_MAX, Math.max(TICKS_PER_LIMIT, 2 * nextAbsenceTicks));
            comeBack();
        }
    }

    /** Takes part again now, if this replica stands aside. */
    void comeBack() {
        if (attendance.isAside(self)) {
            isReturning = true;
            outbox.add(new ReplicaMessage.Back());
        }
    }

    /** This is what the replica cannot get done on its own node. */
    void onTroubles(final ReplicaMessage.Troubles now) {
        final boolean isSlowSource = now.cannotEncode() && !troubles.cannotEncode();
        troubles = now;
        if (hasUntoldTroubles()) {
            outbox.add(now);
        }
        if (isSlowSource) {
            rounds.passTransferOn();
        }
    }

    /** The members have changed, and what was waiting to be sent is forgotten. */
    void onMembersChanged() {
        if (!attendance.isAside(self)) {
            ticksAside = 0;
            isReturning = false;
        } else if (isReturning) {
            comeBack();
        }
        if (hasUntoldTroubles()) {
            outbox.add(troubles);
        }
    }

    private boolean hasUntoldTroubles() {
        return attendance.hasRing() && !troubles.equals(attendance.troublesOf(self));
    }
}
