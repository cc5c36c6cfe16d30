/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.reload;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.ReloadResult;
import io.totemic.totem.BarrierCommand;
import io.totemic.totem.HolderCommand;
import io.totemic.totem.reload.core.Reading;
import io.totemic.totem.reload.core.ReloadId;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages of the protocol actor that reloads configuration files. */
public final class Reloading {

    private Reloading() {}

    /** Messages that it accepts besides {@code ServiceEvent}. */
    public sealed interface Command extends ProtocolMessage {}

    /** First message: the actors that it sends to. */
    public record Wire(ActorRef<BarrierCommand> barrier, ActorRef<HolderCommand> holder) implements Command {}

    /**
     * Make all members reload their configuration files.
     *
     * @param proposal what they are to change to instead; empty for their files
     */
    public record Reload(String proposal, ActorRef<ReloadResult> replyTo) implements Command {}

    /** The nodelist was reloaded. */
    public record NodesChanged(NodeSet configured) implements Command {}

    /** This node has changed its settings without the others, and is to take over theirs when it meets them. */
    public record ChangedAlone() implements Command {}

    /** The file of this node was read. */
    record FileRead(ReloadId reload, Reading reading) implements Command {}

    /** The deadline of the core may be due. */
    record DeadlineDue(long nowNs) implements Command {}
}
