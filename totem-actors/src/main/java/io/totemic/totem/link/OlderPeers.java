/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.message.OlderJoin;
import java.util.HashMap;
import java.util.Map;

/**
 * The peers whose processes are too old for a ring with this node. Only a JOIN shows that, so the verdict is kept for
 * the other frames of the same process. Called only on the ring loop.
 */
final class OlderPeers {

    /** Learns which peers are refused. */
    interface Listener {

        /** A genuine JOIN or LEAVE of such a peer was dropped. */
        void onOlderJoin(OlderJoin join);

        /** The frames of this peer are passed on again. */
        void onRefusalEnded(NodeId peer);
    }

    private record Refusal(long epoch, String sentence) {}

    private final Map<NodeId, Refusal> refusals = new HashMap<>();
    private Listener listener;

    /** Must be called before the first frame. */
    void listen(final Listener newListener) {
        listener = newListener;
    }

    /** Refuses the process with this epoch. */
    void refuse(final OlderJoin join, final long epoch) {
        refusals.put(join.sender(), new Refusal(epoch, join.sentence()));
        listener.onOlderJoin(join);
    }

    /**
     * Whether to drop a well-formed frame. A JOIN of a known level ends a refusal too, because without encryption the
     * older one may have been forged.
     */
    boolean isRefused(final NodeId peer, final long epoch, final boolean isJoin) {
        final Refusal refusal = refusals.isEmpty() ? null : refusals.get(peer);
        if (refusal == null) {
            return false;
        }
        if (refusal.epoch() == epoch && !isJoin) {
            return true;
        }
        refusals.remove(peer);
        listener.onRefusalEnded(peer);
        return false;
    }

    /** Why a frame of this peer was dropped. A peer that is not refused itself has passed on a commit token. */
    String reasonFor(final NodeId peer) {
        final Refusal refusal = refusals.get(peer);
        return refusal == null ? "it would form a ring with a node that is too old for this one" : refusal.sentence();
    }

    /** Forgets the nodes that are no longer peers. */
    void retain(final NodeSet peers) {
        refusals.keySet().removeIf(node -> !peers.contains(node));
    }
}
