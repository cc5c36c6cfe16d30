/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.membership.core.MembershipSettings;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.crypto.KeyRing;
import io.totemic.protocol.message.KeyState;
import io.totemic.protocol.message.Nonce;
import io.totemic.settings.NodeSettings;
import io.totemic.totem.BarrierCommand;
import io.totemic.totem.HolderCommand;
import io.totemic.totem.core.ServiceEvent;
import io.totemic.totem.keys.Rekeying;
import io.totemic.totem.keys.RekeyingActor;
import io.totemic.totem.link.EpochKeeper;
import io.totemic.totem.link.FramePublisher;
import io.totemic.totem.link.RevertedException;
import io.totemic.totem.link.core.EpochGate;
import io.totemic.totem.reload.ConfigurationFile;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The part of a node that exists only if frames are encrypted, or may be later: the protocol actor that changes keys,
 * and the epoch keeper, which reports to it what peers say of their keys. Created by the guardian, on the ring loop.
 */
final class KeyService {

    private final ActorRef<ProtocolMessage> actor;
    private final EpochGate gate;
    private final EpochKeeper epochs;

    /** Creates the service for {@code ring}; {@code spawn} starts the protocol actor. */
    KeyService(
            final NodeSettings settings,
            final NodeRuntime runtime,
            final KeyRing ring,
            final FramePublisher publisher,
            final Function<Behavior<ProtocolMessage>, ActorRef<ProtocolMessage>> spawn,
            final Consumer<RevertedException> onReverted) {
        final MembershipSettings membership = settings.membership();
        final NodeId self = membership.self();
        actor = spawn.apply(RekeyingActor.create(
                self,
                membership.configured(),
                ring,
                settings.protection().map(NodeSettings.Protection::stored).orElse(KeyState.NONE),
                publisher,
                runtime.keys()));
        gate = new EpochGate(
                self, membership.configured().minus(self), membership.tokenNs(), membership.joinPauseMaxNs());
        epochs = EpochKeeper.of(
                gate,
                publisher,
                runtime.time(),
                () -> new Nonce(runtime.nonces().getAsLong(), runtime.nonces().getAsLong()),
                (peer, state) -> actor.tell(new Rekeying.PeerReported(peer, state)),
                onReverted);
    }

    /** The keys of a node; empty if it can never encrypt. */
    static Optional<KeyRing> ringOf(final NodeSettings settings, final ConfigurationFile file) {
        return settings.keyRing()
                .or(() -> file.mayTurnEncryptionOn()
                        ? Optional.of(
                                KeyRing.unencrypted(settings.self().nodeId().value(), settings.longestFrameBytes()))
                        : Optional.empty());
    }

    /** The configuration was reloaded. */
    void change(final MembershipSettings next) {
        gate.change(next.configured().minus(next.self()), next.tokenNs(), next.joinPauseMaxNs());
        actor.tell(new Rekeying.NodesChanged(next.configured()));
    }

    void wire(final ActorRef<BarrierCommand> barrier, final ActorRef<HolderCommand> holder) {
        actor.tell(new Rekeying.Wire(barrier, holder));
        actor.tell(new RekeyingActor.Attach(epochs));
    }

    EpochKeeper epochs() {
        return epochs;
    }

    ActorRef<ServiceEvent> events() {
        return actor.narrow();
    }

    ActorRef<Rekeying.Command> commands() {
        return actor.narrow();
    }
}
