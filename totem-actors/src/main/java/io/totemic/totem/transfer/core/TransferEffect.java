/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.transfer.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.message.Fetch;
import io.totemic.protocol.message.Segment;
import io.totemic.protocol.message.TotemMessage;
import io.totemic.protocol.message.TransferId;

/** What {@link Uploads} and {@link Downloads} want done. */
public sealed interface TransferEffect {

    /** Send a {@link Fetch} or a {@link Segment}. */
    record Send(NodeId peer, TotemMessage frame) implements TransferEffect {}

    /** Ask the maker of an upload for about so many further bytes. */
    record Want(TransferId id, int bytes) implements TransferEffect {}

    /** Tell it that the upload is over. */
    record Ended(TransferId id) implements TransferEffect {}

    /** Pass on the next bytes of a download. */
    record Deliver(TransferId id, byte[] bytes, int totalBytes, boolean isLast) implements TransferEffect {}

    /** Tell its receiver that the download has failed. */
    record Lost(TransferId id) implements TransferEffect {}
}
