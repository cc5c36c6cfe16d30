/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.stream;

import io.totemic.TotemicNode;
import io.totemic.calls.NodeUsers;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.VerdictChanged;
import io.totemic.spi.NodeServices;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Source;

/** votequorum as a stream. */
public final class QuorumStreams {

    /**
     * Number of changes that are buffered. A stream that does not keep up receives the latest ones and misses older
     * ones.
     */
    private static final int BUFFERED = 16;

    private QuorumStreams() {}

    /**
     * The current quorum status, then each change of it, until the node ends. A slow stream misses older changes, but
     * never the latest.
     *
     * <p>The materialised value fails if the node could not be started.
     */
    public static Source<QuorumStatus, CompletionStage<Done>> source(final TotemicNode node) {
        return Source.<VerdictChanged>actorRef(
                        received -> Optional.empty(),
                        received -> Optional.empty(),
                        BUFFERED,
                        OverflowStrategy.dropHead())
                .mapMaterializedValue(subscriber -> node.quorum().subscribe(Adapter.toTyped(subscriber)))
                .map(VerdictChanged::status)
                .viaMat(KillSwitches.single(), Keep.both())
                .watchTermination((both, done) -> {
                    final NodeUsers.User user = NodeServices.of(node).users().onEnd(both.second()::shutdown);
                    done.whenComplete((over, failure) -> user.close());
                    return both.first();
                });
    }
}
