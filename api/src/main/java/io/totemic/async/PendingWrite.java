/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** A write for which the release of a lock waits, until {@link #end} is called. Safe from any thread. */
@InternalApi
public final class PendingWrite {

    /** Of a write that was called under no lock. */
    public static final PendingWrite UNGUARDED = new PendingWrite(LockScope.NONE, null, false);

    private final LockScope scope;

    /** Null if no release waits for this write. */
    private final WriteGroup group;

    private final boolean isOfCaller;
    private final AtomicBoolean hasEnded = new AtomicBoolean();

    /** The writes that this one stands for; usually none. */
    private final List<PendingWrite> parts;

    private PendingWrite(final LockScope scope, final WriteGroup group, final boolean isOfCaller) {
        this(scope, group, isOfCaller, List.of());
    }

    private PendingWrite(
            final LockScope scope, final WriteGroup group, final boolean isOfCaller, final List<PendingWrite> parts) {
        this.parts = parts;
        this.scope = scope;
        this.group = group;
        this.isOfCaller = isOfCaller;
    }

    static PendingWrite in(final WriteGroup group) {
        return new PendingWrite(group.scope, group, true);
    }

    /** One write that stands for all of these. */
    public static PendingWrite ofAll(final List<PendingWrite> writes) {
        return writes.size() == 1
                ? writes.get(0)
                : new PendingWrite(LockScope.ofAll(writes.stream().map(PendingWrite::scope)), null, false, writes);
    }

    /** Whether the loss of any term ends this write. A release may wait for it all the same. */
    public boolean isInAnyTerm() {
        return scope.holdings().stream().anyMatch(each -> ((WriteGroup) each).isInAnyTerm());
    }

    public LockScope scope() {
        return scope;
    }

    /** A request for this write, which may be under way after its caller has given up, and so ends by itself. */
    public PendingWrite request() {
        if (!parts.isEmpty()) {
            return ofAll(parts.stream().map(PendingWrite::request).toList());
        }
        return group == null ? this : new PendingWrite(scope, group.join() ? group : null, false);
    }

    /** The write is made, or never will be. Further calls do nothing. */
    public void end() {
        parts.forEach(PendingWrite::end);
        if (group != null && !hasEnded.getAndSet(true)) {
            if (isOfCaller) {
                group.onCallerGone();
            }
            group.leave();
        }
    }
}
