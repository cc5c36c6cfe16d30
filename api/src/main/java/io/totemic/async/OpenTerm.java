/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import io.totemic.async.LockScope.Holding;
import io.totemic.async.LockScope.Standing;
import io.totemic.log.NodeLoggers;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The time from the grant of a lock to its release or loss. Offices, roles, singletons and permits all hold a lock.
 * Safe from any thread.
 *
 * <pre>
 * state      event        next       the writes of the term
 * (none)     granted      HELD       are sent while the source confirms the lock, and wait otherwise
 * HELD       suspend      SUSPENDED  wait, and new ones are refused
 * SUSPENDED  resume       HELD
 * HELD       end          RELEASED   were awaited through openWrites
 * HELD       end by loss  LOST       are not sent any more
 * SUSPENDED  any end      LOST       are not sent any more, since nobody knows whether the lock had passed on
 * </pre>
 */
@InternalApi
public final class OpenTerm implements Holding {

    private enum State {
        HELD,
        SUSPENDED,
        RELEASED,
        LOST
    }

    private final OpenTerms all;
    private final Holding source;
    private final LongSupplier clock;
    private final long firstGroup;
    private volatile State state = State.HELD;

    // Guarded by all.
    private boolean isShared;
    private boolean wasShared;

    /** The thread that believes that it holds the lock; null if there is none, or its end has been logged. */
    private volatile Thread owner;

    OpenTerm(final OpenTerms all, final Holding source, final LongSupplier clock, final long firstGroup) {
        this.all = all;
        this.source = source;
        this.clock = clock;
        this.firstGroup = firstGroup;
    }

    /** Nobody knows which threads work in this term, so all later writes of the node or client belong to it. */
    public void share() {
        synchronized (all) {
            if (!isShared && !hasEnded()) {
                isShared = true;
                wasShared = true;
                all.countShared(source, 1);
            }
        }
    }

    /** Later writes belong to this term only if their threads stay in it. */
    public void unshare() {
        synchronized (all) {
            if (isShared) {
                isShared = false;
                all.countShared(source, -1);
            }
        }
    }

    /** Says whether others may be granted the lock, although it may still turn out that nobody was. */
    public void setSuspended(final boolean isSuspended) {
        synchronized (all) {
            if (!hasEnded()) {
                state = isSuspended ? State.SUSPENDED : State.HELD;
            }
        }
    }

    /** The lock is about to be released, or was lost. Only the first call counts. */
    public void end(final boolean isLost) {
        synchronized (all) {
            if (hasEnded()) {
                return;
            }
            state = isLost || state == State.SUSPENDED ? State.LOST : State.RELEASED;
            if (state == State.LOST && wasShared) {
                all.groupsFrom(firstGroup, this::owns).forEach(WriteGroup::onLost);
            }
            unshare();
            all.onEnded();
        }
    }

    /**
     * The writes that the release must not overtake. A thread may have handed work to others, so these include writes
     * that the term does not own. But not their blocking calls: no holder can know that one has begun until it is over.
     */
    public OpenWrites openWrites() {
        synchronized (all) {
            final List<WriteGroup> awaited =
                    all.groupsFrom(firstGroup, group -> owns(group) || !group.isAwaitedByCaller());
            return new OpenWrites(awaited, awaited.stream().filter(this::owns).toList());
        }
    }

    private boolean owns(final WriteGroup group) {
        return (wasShared && group.sources.contains(source)) || group.isOfStayIn(this);
    }

    @Override
    public Standing standing() {
        // A loss is reported before the source is safe again, so the source is read first.
        final Standing ofSource = source.standing();
        return switch (state) {
            case HELD, SUSPENDED -> ofSource;
            case RELEASED -> Standing.SAFE;
            case LOST -> Standing.LOST;
        };
    }

    /** Whether the lock has passed on against the will of its holder, or may have. */
    public boolean isDisputed() {
        return state == State.SUSPENDED || standing() == Standing.LOST;
    }

    public boolean hasEnded() {
        return state == State.RELEASED || state == State.LOST;
    }

    /** Whether this is a term of that node or client. */
    public boolean isOf(final OpenTerms terms) {
        return all.equals(terms);
    }

    /** The clock of the node or client. */
    public long nowNs() {
        return clock.getAsLong();
    }

    /** Sets the thread that believes that it holds the lock; null for none. */
    public void setOwner(final Thread thread) {
        owner = thread;
    }

    /**
     * Logs, once, if the thread that holds this lock has ended. As in the JDK, the lock then stays held.
     *
     * @return whether the lock still has a thread to look at
     */
    public boolean lookAtOwner(final String key) {
        final Thread thread = owner;
        // A thread may have left the lock just before it ended.
        if (thread != null && !thread.isAlive() && owner != null) {
            owner = null;
            NodeLoggers.get("totemic.LOCK")
                    .warn(
                            "Thread {} has ended without unlocking {}. Nobody gets that lock until this node or client"
                                    + " is closed. Call unlock() in a finally block",
                            thread.getName(),
                            key);
        }
        return owner != null;
    }
}
