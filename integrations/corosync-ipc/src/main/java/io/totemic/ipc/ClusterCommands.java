/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.ByteGroup;
import io.totemic.TotemicNode;
import io.totemic.ipc.core.ClientError;
import io.totemic.ipc.core.KillNode;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.MemberEvent;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Sends commands of an operator from one node to another. The nodes that serve clients form a group for this purpose.
 */
final class ClusterCommands {

    /** Name of that group, which is hidden from clients. */
    static final String GROUP = "totemic.clients";

    private static final int ANSWER_MS = 10;

    private final TotemicNode node;
    private final NodeControl control;
    private final CompletionStage<ByteGroup> group;

    /** Joins the group. */
    ClusterCommands(final TotemicNode node, final NodeControl control) {
        this.node = node;
        this.control = control;
        group = node.joinBytes(GROUP, this::onEvents, ClientLoop.here(), 0);
    }

    private void onEvents(final List<MemberEvent> events) {
        for (final MemberEvent event : events) {
            if (event instanceof MemberEvent.Delivered message) {
                final KillNode kill = KillNode.decode(message.payload());
                if (kill != null && kill.node().equals(node.self())) {
                    control.kill(kill.reason());
                }
            }
        }
    }

    /**
     * Stops a member of the cluster at once. Completes when the command has been sent or refused. Only on the client
     * loop.
     */
    CompletionStage<ClientError> kill(final int nodeId, final String reason) {
        if (nodeId == node.self().value()) {
            // The client is answered first, by tasks of this loop.
            ClientLoop.here().after(ANSWER_MS, () -> control.kill(reason));
            return CompletableFuture.completedFuture(ClientError.OK);
        }
        return node.view()
                .thenCompose(view -> nodeId != 0 && view.membership().members().contains(new NodeId(nodeId))
                        ? kill(new NodeId(nodeId), reason)
                        : CompletableFuture.completedFuture(ClientError.NOT_EXIST));
    }

    private CompletionStage<ClientError> kill(final NodeId victim, final String reason) {
        return group.thenCompose(joined -> joined.offer(new KillNode(victim, reason).encode()))
                .thenApply(result -> result.isAccepted() ? ClientError.OK : ClientError.TRY_AGAIN);
    }
}
