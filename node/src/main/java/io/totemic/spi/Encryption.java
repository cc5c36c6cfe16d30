/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.annotation.InternalApi;
import io.totemic.config.ProtectionConfig;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.crypto.KeyChange;
import java.util.concurrent.CompletionStage;

/**
 * Turns encryption on in a node that was started without it, from a file that allows this. All requests are refused
 * once the node encrypts. Safe from any thread.
 */
@InternalApi
public interface Encryption {

    /**
     * Makes the node accept frames of members that are sealed with this key, in place of any that was offered before.
     *
     * @param isWanted whether the ring is to encrypt as soon as all members have the key
     */
    CompletionStage<KeyChange> offer(ClusterKey key, ProtectionConfig protection, boolean isWanted);

    /** Drops the key that was offered. */
    CompletionStage<KeyChange> withdraw();
}
