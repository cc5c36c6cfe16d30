/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.SickNode;
import java.util.List;

/**
 * Tests whether frames of one stream get through, and tells what the sender has found out about other nodes. Nodes send
 * beacons only while a ring makes no progress or a sick node is kept out. Not in Corosync.
 *
 * @param channel the stream on which this beacon travels
 * @param number counts the beacons of the sender on this stream
 * @param stampMs the clock of the sender, which wraps around
 * @param request what the receivers are to do
 * @param intervalMs how often the sender needs beacons, 0 to 65535
 * @param aru up to which the sender has received all messages of its ring; has a meaning only if it finds data lost on
 *     itself
 * @param receipts the last beacon that the sender has received from each node on this stream
 * @param findings the nodes that the sender finds sick, which may include the sender itself
 */
public record Beacon(
        NodeId sender,
        Channel channel,
        int number,
        int stampMs,
        Request request,
        int intervalMs,
        int aru,
        List<Receipt> receipts,
        List<SickNode> findings)
        implements TotemMessage {

    /** The streams between two nodes. A network may treat each of them differently. */
    public enum Channel {
        DATA,
        TOKEN,
        CONTROL
    }

    /** A request is passed on one step weaker, so that the beacons end when the last node stops examining. */
    public enum Request {
        NOTHING,

        /** Send beacons that confirm this one. */
        ANSWER,

        /** Also ask all other nodes for answers, and report what is wrong with them. */
        WITNESS
    }

    /**
     * Confirms the beacon of {@code node} that had this stamp.
     *
     * @param heldMs how long ago that beacon arrived, which is not part of the round trip
     * @param gaps how many beacons of that node have been missing on this stream; a run counts as two at most
     */
    public record Receipt(NodeId node, int stampMs, int heldMs, int gaps) {}

    public Beacon {
        receipts = List.copyOf(receipts);
        findings = List.copyOf(findings);
    }
}
