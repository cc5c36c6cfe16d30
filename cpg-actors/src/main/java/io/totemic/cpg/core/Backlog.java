/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.group.CpgSettings;
import io.totemic.protocol.group.Lag;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.Window;
import java.util.Collection;

/**
 * The events on this node that wait for members that do not keep up, and what follows from their number.
 *
 * <p>A small backlog has no consequences. If it grows, messages of the members here that do keep up are refused, so
 * that the slow ones can catch up; these can still send. If it grows much more, this node throttles the ring: new
 * messages of all nodes wait where they are. The slow members here may then send no more than they consume, plus a
 * small allowance at the start: a member that answers what it receives can go on, one that only sends cannot. When half
 * of the backlog is gone, throttling ends and the first rule applies again.
 *
 * <p>Not thread-safe; called only by the cpg actor.
 */
final class Backlog {

    /** Bytes that a slow member may send before it has consumed anything. */
    static final long ALLOWANCE_BYTES = 1024 * 1024;

    private final CpgSettings settings;
    private long bytes;
    private long throttlings;
    private long evicted;
    private boolean isRingThrottled;

    /** Whether a member keeps more events outside this service than its node has room for. */
    private boolean isOutOfRoom;

    Backlog(final CpgSettings settings) {
        this.settings = settings;
    }

    /** Another event waits for a member. */
    void onWaiting(final MemberEvent event, final Collection<LocalMember> locals, final Effects<CpgEffect> out) {
        bytes += Window.bytesOf(event);
        if (bytes > settings.backlogOfRingBytes()) {
            throttleRing(locals, out);
        }
    }

    /** The lag of a member has changed. */
    void onLag(final Collection<LocalMember> locals, final Effects<CpgEffect> out) {
        isOutOfRoom = locals.stream().anyMatch(local -> local.lag == Lag.RING);
        if (isOutOfRoom) {
            throttleRing(locals, out);
        } else {
            onShrunk(locals, out);
        }
    }

    private void throttleRing(final Collection<LocalMember> locals, final Effects<CpgEffect> out) {
        if (!isRingThrottled) {
            isRingThrottled = true;
            locals.forEach(local -> local.allowanceBytes = ALLOWANCE_BYTES);
            throttlings++;
            out.add(throttle(locals));
        }
    }

    /** An event no longer waits. {@link #onShrunk} is called after the last one. */
    void onTaken(final MemberEvent event) {
        bytes -= Window.bytesOf(event);
    }

    /** A member is evicted. */
    void onEvicted() {
        evicted++;
    }

    /** The events that waited for a member were dropped. {@link #onShrunk} is called afterwards. */
    void onDropped(final long droppedBytes) {
        bytes -= droppedBytes;
    }

    /** The backlog has become shorter. */
    void onShrunk(final Collection<LocalMember> locals, final Effects<CpgEffect> out) {
        if (isOutOfRoom) {
            return;
        }
        if (isRingThrottled && bytes <= settings.backlogOfRingBytes() / 2) {
            isRingThrottled = false;
            out.add(throttle(locals));
        }
    }

    private CpgEffect.Throttle throttle(final Collection<LocalMember> locals) {
        LocalMember slowest = null;
        for (final LocalMember local : locals) {
            if (local.lag == Lag.RING) {
                slowest = local;
                break;
            }
            if (slowest == null || local.subscription.backlogBytes() > slowest.subscription.backlogBytes()) {
                slowest = local;
            }
        }
        return new CpgEffect.Throttle(isRingThrottled, slowest == null ? null : slowest.member, bytes);
    }

    /**
     * Whether messages of {@code local} are refused, so that others here can catch up, or because it consumes too
     * little.
     */
    boolean isRefused(final LocalMember local) {
        if (bytes <= settings.backlogOfNodeBytes()) {
            return false;
        }
        return local.subscription.backlogBytes() == 0 || (isRingThrottled && local.allowanceBytes <= 0);
    }

    /** A message of the member was accepted. */
    void onAccepted(final LocalMember local, final int payloadBytes) {
        local.allowanceBytes -= payloadBytes;
    }

    /** The member has consumed {@code consumedBytes} of its events. */
    void onConsumed(final LocalMember local, final long consumedBytes) {
        local.allowanceBytes = Math.min(ALLOWANCE_BYTES, local.allowanceBytes + consumedBytes);
    }

    boolean isOutOfRoom() {
        return isOutOfRoom;
    }

    long bytes() {
        return bytes;
    }

    long throttlings() {
        return throttlings;
    }

    long evicted() {
        return evicted;
    }

    boolean isRingThrottled() {
        return isRingThrottled;
    }
}
