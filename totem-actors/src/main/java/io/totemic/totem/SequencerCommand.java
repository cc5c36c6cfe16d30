/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem;

import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Receipt;
import io.totemic.totem.core.Sequencer;
import java.util.List;

/** Messages that the sequencer accepts. */
public sealed interface SequencerCommand extends ProtocolMessage {

    /** From the holder: it has reserved the token. */
    record Granted(Sequencer.Grant grant) implements SequencerCommand {}

    /** From the network or from the holder, in order of arrival. */
    record ForwardsReceived(List<Forward> forwards) implements SequencerCommand {}

    /** A receipt from the network. */
    record ReceiptReceived(Receipt receipt) implements SequencerCommand {}

    /** A token from the network that is reserved for this node. */
    record TokenReturned(OrfToken token) implements SequencerCommand {}

    /** From the holder: a member needs the token. */
    record TokenWanted() implements SequencerCommand {}

    /** From the holder: the node has entered GATHER. */
    record SuspendPassed() implements SequencerCommand {}

    /** The token has rested for long enough. */
    record RestOver() implements SequencerCommand {}
}
