/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.group.GroupConfiguration;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import java.util.List;

/**
 * Decides for a replica that may be unable to decide anything. It sees the events of the group before the replica does.
 * If other members are waiting, or the replica's window is full, it sends the replica a probe. If that stays unanswered
 * for the time limit, the replica stands aside, and is spared the messages of the others until it is back.
 *
 * <p>No round waits for a replica that is given a lock or a job, so such a replica is also nudged twice in each limit,
 * unless its state is empty and nothing happens in its group. Nor does a round wait for a replica whose writes a
 * majority confirms. If clients use it, they are told to go elsewhere.
 *
 * <p>Only the replica's own node judges it, so a slow network or a pause of another node leaves nobody out. Time is
 * counted in ticks, so a pause of this whole node counts as one.
 *
 * <p>Not thread-safe. Source: {@code docs/decisions/0083-standing-aside.md}.
 */
public final class Vigil {
    /** The time between two calls of {@link #onLook}. */
    public static final int TICKS_PER_LOOK = Deadlines.TICKS_PER_LIMIT / 2;

    /** What is to be done, in this order. */
    public enum Effect {
        /** Send the replica a probe. */
        PROBE,
        /** Call {@link #onTick} after one tick. */
        TICK,
        /** Send the replica a message, so that it makes a step. */
        NUDGE,
        /** Call {@link #onLook} after {@link #TICKS_PER_LOOK} ticks. */
        LOOK,
        /** Multicast {@link ReplicaMessage.Stalled}. */
        SAY_STALLED,
        /** Take that back by {@link ReplicaMessage.Back}, since a replica without callers may send nothing for long. */
        SAY_BACK,
        /** Warn the users of the replica, acknowledge all its events, and multicast {@link ReplicaMessage.Aside}. */
        STAND_ASIDE
    }

    private final GroupMember self;
    private final Attendance attendance = new Attendance();
    private boolean isProbing;
    private boolean isAwaited;
    private boolean canBeSpared;
    private boolean isStalled;
    private boolean isSaidStalled;
    private boolean isLeaving;
    private boolean hasClients;
    private boolean isResting;
    private boolean hasEventSinceNudge;
    private int ticksSinceProbe;
    private int ticksSinceStep;
    private long steps;
    private long stepsAtLook = -1;

    /** Whether {@link #steps} was read since the probe began. */
    private boolean isStepKnown;

    private List<GroupMember> members = List.of();

    /** For the replica that is this member. */
    public Vigil(final GroupMember self) {
        this.self = self;
    }

    /** Returns whether the replica is to receive this event. */
    public boolean onEvent(final MemberEvent event, final Effects<Effect> out) {
        hasEventSinceNudge = true;
        wake(out);
        if (event instanceof MemberEvent.ConfigurationChanged changed) {
            members = changed.members();
            onConfiguration(changed.configuration(), out);
        } else if (event instanceof MemberEvent.Delivered delivered) {
            if (!isNotice(delivered)) {
                return !attendance.isAside(self) || delivered.sender().equals(self);
            }
            if (ReplicaMessage.decode(delivered.payload()) instanceof ReplicaMessage.Notice notice) {
                onNotice(delivered.sender(), notice, out);
            }
        }
        return true;
    }

    private static boolean isNotice(final MemberEvent.Delivered delivered) {
        final byte[] kind = new byte[1];
        delivered.content().copyTo(0, kind, 0, Math.min(1, delivered.content().length()));
        return NoticeCodec.isNotice(kind[0]);
    }

    private void onConfiguration(final GroupConfiguration configuration, final Effects<Effect> out) {
        final boolean wasAside = attendance.isAside(self);
        attendance.onConfiguration(configuration);
        isSaidStalled = false;
        if (wasAside && isStalled) {
            standAside(out);
        }
    }

    private void onNotice(final GroupMember sender, final ReplicaMessage.Notice notice, final Effects<Effect> out) {
        attendance.onNotice(sender, notice);
        if (sender.equals(self)) {
            isLeaving &= !(notice instanceof ReplicaMessage.Aside);
        } else if (notice instanceof ReplicaMessage.Overdue overdue && !isOut()) {
            probe(out);

            if (overdue.awaited().contains(self)) {
                isAwaited = true;
                // The verdict is about the awaited members only. A member that has just started may not know enough for
                // it.
                canBeSpared |= overdue.canBeSpared();
            }
        }
    }

    /** The replica has not acknowledged a whole window of events, so further ones pile up on its node. */
    public void onWindowFull(final Effects<Effect> out) {
        if (attendance.hasRing()) {
            probe(out);
        }
    }

    /** A lock has suspended its holders because of this replica. Their locks pass on only if it stands aside. */
    public void onOwnerWaiting(final Effects<Effect> out) {
        if (attendance.hasRing() && !isOut()) {
            probe(out);
            canBeSpared = true;
        }
    }

    /** Clients watch the replica or wait for it, and other nodes could serve them. */
    public void onClientsWaiting(final Effects<Effect> out) {
        hasClients = true;
        probe(out);
    }

    /** The replica must respond from now on, even while no other one waits for it. */
    public void beginLooking(final Effects<Effect> out) {
        out.add(Effect.LOOK);
    }

    /** The replica may have been given something. */
    public void wake(final Effects<Effect> out) {
        if (isResting) {
            isResting = false;
            out.add(Effect.LOOK);
        }
    }

    /** Whether it has stopped looking until {@link #wake} or the next event. */
    public boolean isResting() {
        return isResting;
    }

    /**
     * It is time to see whether the replica has made a step since it was nudged.
     *
     * @param stepsNow how many messages it has handled
     * @param isEmpty whether it has answered the last nudge, and its state has had nothing to give since then
     */
    public void onLook(final long stepsNow, final boolean isEmpty, final Effects<Effect> out) {
        if (isEmpty && !hasEventSinceNudge) {
            isResting = true;
            return;
        }
        out.add(Effect.LOOK);
        if (stepsNow != stepsAtLook) {
            stepsAtLook = stepsNow;
            hasEventSinceNudge = false;
            out.add(Effect.NUDGE);
        } else if (attendance.hasRing() && !isOut() && hasSuccessor()) {
            RareBranch.REPLICA_BLOCKS_WHILE_NO_ROUND_WAITS.reach();
            if (!isProbing) {
                probe(out);
                steps = stepsNow;
                ticksSinceStep = TICKS_PER_LOOK;
                isStepKnown = true;
            }
            canBeSpared = true;
        }
    }

    /** Without another replica that takes part, standing aside would cost the holders their locks for nothing. */
    private boolean hasSuccessor() {
        return attendance.present(members).stream().anyMatch(member -> !member.equals(self));
    }

    private void probe(final Effects<Effect> out) {
        if (!isProbing) {
            isProbing = true;
            ticksSinceProbe = 0;
            ticksSinceStep = 0;
            isStepKnown = false;
            out.add(Effect.PROBE);
            out.add(Effect.TICK);
        }
    }

    /**
     * A tick has passed.
     *
     * @param isAnswered whether the replica has received the probe
     * @param stepsNow how many messages it has handled
     */
    public void onTick(
            final boolean isAnswered, final long stepsNow, final boolean isWindowFull, final Effects<Effect> out) {
        ticksSinceProbe++;
        ticksSinceStep = stepsNow == steps || !isStepKnown ? ticksSinceStep + 1 : 0;
        steps = stepsNow;
        isStepKnown = true;
        if (isAnswered) {
            if (isSaidStalled && !isOut()) {
                out.add(Effect.SAY_BACK);
            }
            isProbing = false;
            hasClients = false;
            isAwaited = false;
            canBeSpared = false;
            isStalled = false;
            isSaidStalled = false;
            if (isWindowFull) {
                onWindowFull(out);
            }
            return;
        }
        out.add(Effect.TICK);
        // A replica that works off a backlog is late only if others are through with theirs and wait for it.
        isStalled = (isAwaited ? ticksSinceProbe : ticksSinceStep) >= Deadlines.TICKS_PER_LIMIT;
        if (isStalled && (canBeSpared || isWindowFull)) {
            standAside(out);
        } else if (isStalled && isAwaited && !isSaidStalled && !isOut()) {
            isSaidStalled = true;
            out.add(Effect.SAY_STALLED);
        }
    }

    private void standAside(final Effects<Effect> out) {
        if (!isOut() && attendance.hasRing()) {
            isLeaving = true;
            out.add(Effect.STAND_ASIDE);
        }
    }

    /** Whether the replica stands aside or is about to, so that its events are acknowledged for it. */
    public boolean isOut() {
        return isLeaving || attendance.isAside(self);
    }

    /** Whether the replica has been found stalled, and has not answered since. */
    public boolean isSick() {
        return isStalled && (isOut() || isSaidStalled || hasClients);
    }
}
