/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.message.Pulse;

/** What the link tells the keeper of the quorum lease. */
public sealed interface PeerSignal extends ProtocolMessage {

    /** A pulse has arrived. */
    record PulseReceived(Pulse pulse) implements PeerSignal {}

    /** The process with this epoch has ended or left. */
    record LifeEnded(long life) implements PeerSignal {}
}
