/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.NodeId;

/**
 * Names the bytes that one node fetches from another, outside the total order. Both know the name beforehand.
 *
 * @param ringSeq the ring of the round that has led to the transfer
 * @param member the number of the member on the target node that needs the bytes
 */
public record TransferId(NodeId source, NodeId target, long ringSeq, DiskReceipt.Round round, int member) {}
