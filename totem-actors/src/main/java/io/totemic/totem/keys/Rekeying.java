/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.keys;

import io.totemic.config.ProtectionConfig;
import io.totemic.protocol.KeyStatus;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.crypto.KeyChange;
import io.totemic.protocol.message.KeyState;
import io.totemic.totem.BarrierCommand;
import io.totemic.totem.HolderCommand;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages of the protocol actor that changes keys. */
public final class Rekeying {

    private Rekeying() {}

    /** Messages that it accepts besides {@code ServiceEvent}. */
    public sealed interface Command extends ProtocolMessage {}

    /** First message: the actors that it sends to. */
    public record Wire(ActorRef<BarrierCommand> barrier, ActorRef<HolderCommand> holder) implements Command {}

    /** Answer with the key status of all nodes, as far as it is known. */
    public record GetStatus(ActorRef<KeyStatus> replyTo) implements Command {}

    /** Accept frames that are sealed with this key, too. */
    public record Load(ClusterKey key, ActorRef<KeyChange> replyTo) implements Command {}

    /** Make all members seal with this key. */
    public record Activate(int keyId, ActorRef<KeyChange> replyTo) implements Command {}

    /** Make all members drop this key. */
    public record Retire(int keyId, ActorRef<KeyChange> replyTo) implements Command {}

    /**
     * The file of a node that does not encrypt asks for it with this key. Refused if the node encrypts by now.
     *
     * @param isWanted whether a reload has applied that file
     */
    public record Offer(ClusterKey key, ProtectionConfig protection, boolean isWanted, ActorRef<KeyChange> replyTo)
            implements Command {}

    /** The file no longer asks for encryption. Refused if the node encrypts by now. */
    public record Withdraw(ActorRef<KeyChange> replyTo) implements Command {}

    /** The nodelist was reloaded. */
    public record NodesChanged(NodeSet configured) implements Command {}

    /** From the link: a running peer has reported its key state. */
    public record PeerReported(NodeId peer, KeyState state) implements Command {}
}
