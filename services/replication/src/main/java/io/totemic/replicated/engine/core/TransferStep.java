/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.group.GroupMember;

/** An effect on a {@link Transfer}. Like the state, it waits while a snapshot is decoded. */
public sealed interface TransferStep extends StateEffect {

    /** Offer a snapshot of the state as it is now. */
    record OfferSnapshot(Transfer transfer) implements TransferStep {}

    /** Offer these entries. */
    record OfferEntries(Transfer transfer, byte[] entries) implements TransferStep {}

    /** End all offers to this member. */
    record Withdraw(GroupMember receiver) implements TransferStep {}

    /** Fetch it, and call {@link Replica#onTransferred} or {@link Replica#onTransferLost}. */
    record Start(Transfer transfer) implements TransferStep {}

    /** Stop fetching it. */
    record Cancel(Transfer transfer) implements TransferStep {}

    @Override
    default void applyTo(final StateHandler handler) {
        handler.transfer(this);
    }
}
