/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.TotemicNode;
import io.totemic.calls.NodeUsers;
import io.totemic.calls.Receipts;
import io.totemic.spi.NodeServices;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * The requests of one node whose locks may be in use. A node that leaves waits until there are none. Part of the actor
 * of a lock.
 */
final class Holders {
    private final Receipts receipts;
    private final NodeUsers.User user;

    /** The actor of each; none for a caller that is no actor. */
    private final TreeMap<Long, Optional<ActorRef<?>>> inUse = new TreeMap<>();

    private boolean isVacating;

    /** The actor receives {@code leaving} when its node is about to leave. */
    <M> Holders(
            final ActorContext<M> context,
            final TotemicNode node,
            final M leaving,
            final Function<ActorIdentity, M> wrap) {
        receipts = new Receipts(context, wrap);
        final ActorRef<M> self = context.getSelf();
        user = NodeServices.of(node).users().add(() -> self.tell(leaving), () -> {});
    }

    void onGranted(final long number, final ActorRef<?> ownerOrNull) {
        inUse.put(number, Optional.ofNullable(ownerOrNull));
    }

    /** The lock was released or lost. */
    void onOver(final long number) {
        inUse.remove(number);
    }

    /**
     * All holders have been told to stop, and nothing more is granted. An actor has stopped when it has handled that
     * message and its writes are over, a caller when it releases its lock.
     */
    void vacate(final LockReplica<?, ?, ?> replica) {
        isVacating = true;
        inUse.forEach((number, owner) -> owner.ifPresent(actor -> receipts.request(
                actor,
                () -> replica.afterWrites(number, () -> {
                    replica.writes.onOver(number, false);
                    onOver(number);
                }))));
    }

    boolean isVacated() {
        return isVacating && inUse.isEmpty();
    }

    /** Called when the last releases are on their way. */
    void letGoIfVacated() {
        if (isVacated()) {
            user.letGo();
        }
    }

    void onReceipt(final ActorIdentity receipt) {
        receipts.on(receipt);
    }

    void close() {
        user.close();
    }
}
