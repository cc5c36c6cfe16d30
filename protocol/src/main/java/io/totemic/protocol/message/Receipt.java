/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;

/**
 * Says directly what the token would say a rotation later. A member sends it only while the ring is operational.
 *
 * @param aru the sender has all frames up to this seq
 * @param confirmedSeq the sender has delivered all frames up to this seq, so every member may deliver them
 */
public record Receipt(NodeId sender, RingId ringId, int aru, int confirmedSeq) implements TotemMessage {}
