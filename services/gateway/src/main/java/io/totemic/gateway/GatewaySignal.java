/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.clientprotocol.StateName;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The messages of the gateway's actor. */
sealed interface GatewaySignal {
    record Batch(List<Question> questions) implements GatewaySignal {}

    record SessionChanged(String session) implements GatewaySignal {}

    record StateChanged(StateName state) implements GatewaySignal {}

    /** An operator ends the session with this key. */
    record Revoke(long key) implements GatewaySignal {}

    record Tick() implements GatewaySignal {}

    /** The node is going to leave, once its clients have had time to move. */
    record Dismiss(CompletableFuture<Void> over) implements GatewaySignal {}

    record Leaving() implements GatewaySignal {}

    record Close() implements GatewaySignal {}
}
