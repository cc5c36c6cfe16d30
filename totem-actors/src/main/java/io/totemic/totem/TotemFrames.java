/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.message.DiskReceipt;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.MergeDetect;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Piece;
import io.totemic.protocol.message.Receipt;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.protocol.message.TokenHoldCancel;
import java.util.List;

/** Sends the frames of the ordering protocol. Called only on the ring loop; never throws because of the network. */
public interface TotemFrames {

    /** To all other nodes; a node does not send its own frames to itself. */
    void multicast(List<RegularMessage> frames);

    /** To all other nodes, on the stream of the data frames. */
    void multicastPieces(List<Piece> pieces);

    /**
     * To one node, after all frames sent before. If {@code target} is this node, the token is handed back in the next
     * turn.
     */
    void sendToken(NodeId target, OrfToken token);

    /** To all other nodes. */
    void broadcastMergeDetect(MergeDetect message);

    /** To all other nodes. */
    void broadcastTokenHoldCancel(TokenHoldCancel message);

    /** To the sequencer, which is another node. */
    void sendForward(NodeId target, Forward forward);

    /** To each of these other nodes. */
    void sendReceipt(NodeSet targets, Receipt receipt);

    /** To another node. */
    void sendDiskReceipt(NodeId target, DiskReceipt receipt, boolean isBesideToken);

    /** Like {@link #multicast}, before anything is delivered here. */
    default void multicastAtOnce(final List<RegularMessage> frames) {
        multicast(frames);
    }
}
