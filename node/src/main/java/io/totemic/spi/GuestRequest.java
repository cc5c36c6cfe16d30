/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import java.util.concurrent.CompletableFuture;

/** What a gateway asks of a state that has guests. A {@link Visit} asks to be looked at, since it has changed. */
public sealed interface GuestRequest permits Visit, GuestRequest.Revoke {

    /** An operator ends the session with this key. The future tells whether the replicas have confirmed that. */
    record Revoke(long key, CompletableFuture<Boolean> isConfirmed) implements GuestRequest {}
}
