/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.transfer;

import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.message.Fetch;
import io.totemic.protocol.message.Segment;
import io.totemic.protocol.message.TransferId;
import io.totemic.protocol.message.Transfers;

/** Messages that {@link TransferActor} accepts. {@link Transfers} explains those of the services. */
public sealed interface TransferCommand extends ProtocolMessage {

    /** From the network. */
    record FetchReceived(Fetch fetch) implements TransferCommand {}

    /** From the network. */
    record SegmentReceived(Segment segment) implements TransferCommand {}

    /** From the maker of an upload. */
    record Offer(TransferId id, Transfers.Source source) implements TransferCommand {}

    /** From the maker of an upload. */
    record Append(TransferId id, byte[] bytes, int totalBytes) implements TransferCommand {}

    /** From the maker of an upload. */
    record Withdraw(TransferId id) implements TransferCommand {}

    /** From the receiver of a download. */
    record Start(TransferId id, Transfers.Sink sink) implements TransferCommand {}

    /** From the receiver of a download. */
    record Cancel(TransferId id) implements TransferCommand {}

    /** From the alarm. */
    record Tick() implements TransferCommand {}
}
