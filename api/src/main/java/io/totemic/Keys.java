/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import io.totemic.annotation.DoNotImplement;
import io.totemic.protocol.KeyStatus;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.crypto.KeyChange;
import java.util.concurrent.CompletionStage;

/**
 * Replaces the key of a cluster while it runs. First, a second key is loaded on each node; then all nodes seal with it;
 * then the first key is dropped. Until then the first key can be made active again.
 *
 * <p>Safe from any thread; no future is completed on the ring loop. Without encryption all changes are refused. A
 * request to a node that has terminated is never answered.
 */
@DoNotImplement
public interface Keys {

    /** The keys that each node has loaded, and the one that it seals with. */
    CompletionStage<KeyStatus> status();

    /** Loads a second key on this node, which accepts frames under both keys from then on. */
    CompletionStage<KeyChange> load(ClusterKey key);

    /** Makes all members seal with this key. Refused while some members have not loaded it; the refusal names them. */
    CompletionStage<KeyChange> activate(int keyId);

    /** Makes all members drop this key. Refused while some members still seal with it. */
    CompletionStage<KeyChange> retire(int keyId);
}
