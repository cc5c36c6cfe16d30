/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.TotemicNode;
import io.totemic.ipc.core.ClientError;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.VoteChange;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Changes the votes of a cluster for clients and tools, with the limits and errors of votequorum. */
record VoteChanges(TotemicNode node) {

    private static final int MAX_EXPECTED_VOTES = 1_000_000_000;
    private static final int MAX_VOTES = 1_000_000;

    /** Sets the number of expected votes. */
    CompletionStage<ClientError> setExpectedVotes(final int votes) {
        return errorOf(expect(votes));
    }

    /** The same, with the reason of a refusal. */
    CompletionStage<VoteChange> expect(final int votes) {
        return votes < 1 || votes > MAX_EXPECTED_VOTES
                ? CompletableFuture.completedFuture(
                        new VoteChange.Refused("expected votes " + votes + ", must be 1.." + MAX_EXPECTED_VOTES))
                : node.quorum().setExpectedVotes(votes);
    }

    /** Sets the votes of a node, where 0 stands for this one. */
    CompletionStage<ClientError> setVotes(final int nodeId, final int votes) {
        return votes < 0 || votes > MAX_VOTES
                ? CompletableFuture.completedFuture(ClientError.INVALID_PARAM)
                : errorOf(node.quorum().setVotes(nodeId == 0 ? node.self() : new NodeId(nodeId), votes));
    }

    static CompletionStage<ClientError> errorOf(final CompletionStage<VoteChange> change) {
        return change.handle((made, failure) -> {
            if (failure != null) {
                return ClientError.FAILED_OPERATION;
            }
            if (made instanceof VoteChange.Made) {
                return ClientError.OK;
            }
            return made instanceof VoteChange.Refused ? ClientError.INVALID_PARAM : ClientError.TRY_AGAIN;
        });
    }
}
