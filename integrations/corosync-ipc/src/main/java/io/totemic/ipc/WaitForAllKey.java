/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.TotemicNode;
import io.totemic.cmap.Cmap;
import io.totemic.cmap.core.CmapTracker;
import io.totemic.cmap.core.CmapValue;
import io.totemic.cmap.core.WritableKeys;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.VoteChange;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;

/**
 * The key with which an operator ends the wait of {@code wait_for_all} on all nodes: {@code pcs quorum unblock} sets it
 * to 1, and the node sets it back. Source: votequorum(5), cmap_keys(7), quorum.cancel_wait_for_all.
 */
final class WaitForAllKey {

    static final String KEY = WritableKeys.CANCEL_WAIT_FOR_ALL;

    private static final Logger LOG = NodeLoggers.get("totemic.VOTEQ");

    private WaitForAllKey() {}

    /** Watches the key in {@code cmap}. */
    static Behavior<Cmap.Changed> create(final TotemicNode node, final ActorRef<Cmap.Command> cmap) {
        return Behaviors.setup(context -> {
            cmap.tell(new Cmap.Track(
                    Cmap.Name.CONFIGURATION,
                    new CmapTracker(KEY, CmapTracker.ADD | CmapTracker.MODIFY),
                    context.getSelf(),
                    context.getSystem().ignoreRef()));
            return Behaviors.receiveMessage(changed -> {
                final CmapValue value = changed.change().value();
                if (value.type().isInteger() && value.integer() != 0) {
                    cmap.tell(Cmap.Publish.of(KEY, CmapValue.u8(0)));
                    node.quorum().cancelWaitForAll().whenComplete(WaitForAllKey::log);
                }
                return Behaviors.same();
            });
        });
    }

    private static void log(final VoteChange change, final Throwable failure) {
        if (change instanceof VoteChange.Made) {
            LOG.info("wait_for_all_status reset by user on this node");
        } else {
            LOG.warn("{} has no effect: {}", KEY, change == null ? failure : change);
        }
    }
}
