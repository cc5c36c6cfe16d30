/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.keys;

import io.totemic.config.ProtectionConfig;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.crypto.KeyChange;
import io.totemic.protocol.crypto.KeyRing;
import io.totemic.protocol.message.KeyState;
import io.totemic.totem.BarrierCommand;
import io.totemic.totem.HolderCommand;
import io.totemic.totem.core.OutgoingMessage;
import io.totemic.totem.core.ServiceEvent;
import io.totemic.totem.core.ServiceId;
import io.totemic.totem.keys.core.EncryptionAgreement;
import io.totemic.totem.keys.core.KeyAgreement;
import io.totemic.totem.keys.core.KeyCore;
import io.totemic.totem.keys.core.KeyEffect;
import io.totemic.totem.link.EpochKeeper;
import io.totemic.totem.link.FramePublisher;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;

/**
 * Changes the keys of one node; accepts {@link Rekeying.Command} and {@link ServiceEvent}. Its core is a {@link
 * KeyCore}.
 */
public final class RekeyingActor extends AbstractBehavior<ProtocolMessage> implements KeyEffect.Handler {

    private static final Logger TOTEM = NodeLoggers.get("totemic.TOTEM");

    private KeyCore core;
    private final KeyRing ring;
    private final FramePublisher publisher;
    private final KeyStore store;
    private final Effects<KeyEffect> effects = new Effects<>();
    private final Map<Integer, ActorRef<KeyChange>> tickets = new HashMap<>();
    private int lastTicket;
    private EpochKeeper epochs = EpochKeeper.NONE;
    private ActorRef<BarrierCommand> barrier;
    private ActorRef<HolderCommand> holder;

    /** From the guardian, which can create the epochs only after this actor. This actor closes some of them. */
    public record Attach(EpochKeeper epochs) implements ProtocolMessage {}

    /**
     * The behaviour of one node's key change, to be run on the ring loop of that node.
     *
     * @param ring the keys that this node seals and opens with, created from {@link KeyAgreement#liveAtStart};
     *     without keys, the actor can turn encryption on
     * @param stored the key state that this node stored when it last ran
     */
    public static Behavior<ProtocolMessage> create(
            final NodeId self,
            final NodeSet configured,
            final KeyRing ring,
            final KeyState stored,
            final FramePublisher publisher,
            final KeyStore store) {
        return Behaviors.setup(context -> new RekeyingActor(context, self, configured, ring, stored, publisher, store));
    }

    private RekeyingActor(
            final ActorContext<ProtocolMessage> context,
            final NodeId self,
            final NodeSet configured,
            final KeyRing ring,
            final KeyState stored,
            final FramePublisher publisher,
            final KeyStore store) {
        super(context);
        this.ring = ring;
        this.publisher = publisher;
        this.store = store;
        if (ring.liveIds().isEmpty()) {
            core = new EncryptionAgreement(self, configured);
            return;
        }
        core = new KeyAgreement(self, configured, ring.liveIds(), stored);
        ring.activate(core.state().active());
        publisher.notifyKeys(core.state());
        // The node may have ended after it stored its state and before it removed the key.
        store.retired(stored.retired());
    }

    @Override
    public Receive<ProtocolMessage> createReceive() {
        return newReceiveBuilder()
                .onMessage(ServiceEvent.ConfigurationChanged.class, m -> {
                    if (m.configuration() instanceof RegularConfiguration regular) {
                        core.onRing(regular, effects);
                    }
                    return applied();
                })
                .onMessage(ServiceEvent.Synchronised.class, m -> {
                    core.onSynchronised(m.contributions(), effects);
                    return applied();
                })
                .onMessage(ServiceEvent.DeliverySuspended.class, m -> {
                    core.onSuspended();
                    return this;
                })
                .onMessage(ServiceEvent.MessagesDelivered.class, m -> {
                    m.messages().forEach(said -> {
                        core.onMessage(said.sender(), said.body(), effects);
                        core = core.next();
                    });
                    return applied();
                })
                .onMessage(ServiceEvent.CreditReturned.class, m -> this)
                .onMessage(ServiceEvent.GapReached.class, m -> this)
                .onMessage(ServiceEvent.VerdictChanged.class, m -> this)
                .onMessage(Rekeying.GetStatus.class, m -> {
                    m.replyTo().tell(core.status());
                    return this;
                })
                .onMessage(Rekeying.Load.class, this::onLoad)
                .onMessage(Rekeying.Offer.class, this::onOffer)
                .onMessage(Rekeying.Withdraw.class, this::onWithdraw)
                .onMessage(Rekeying.Activate.class, m -> {
                    core.onActivateWanted(m.keyId(), ticket(m.replyTo()), effects);
                    return applied();
                })
                .onMessage(Rekeying.Retire.class, m -> {
                    core.onRetireWanted(m.keyId(), ticket(m.replyTo()), effects);
                    return applied();
                })
                .onMessage(Rekeying.NodesChanged.class, m -> {
                    core.onNodes(m.configured());
                    return this;
                })
                .onMessage(Rekeying.PeerReported.class, m -> {
                    core.onPeerReported(m.peer(), m.state(), effects);
                    return applied();
                })
                .onMessage(Attach.class, m -> {
                    epochs = m.epochs();
                    return this;
                })
                .onMessage(Rekeying.Wire.class, m -> {
                    barrier = m.barrier();
                    holder = m.holder();
                    return this;
                })
                .build();
    }

    private Behavior<ProtocolMessage> applied() {
        core = core.next();
        effects.drainTo(effect -> effect.applyTo(this));
        return this;
    }

    private Behavior<ProtocolMessage> onLoad(final Rekeying.Load load) {
        final Optional<String> refusal = core.onLoad(load.key().keyId(), effects);
        if (refusal.isEmpty()) {
            ring.load(load.key());
        }
        load.replyTo()
                .tell(
                        refusal.isEmpty()
                                ? new KeyChange.Made(core.state(), NodeSet.EMPTY)
                                : new KeyChange.Refused(refusal.get()));
        return applied();
    }

    private Behavior<ProtocolMessage> onOffer(final Rekeying.Offer offer) {
        final ProtectionConfig protection = offer.protection();
        return whileUnencrypted(offer.replyTo(), agreement -> {
            if (agreement.onOffer(offer.key().keyId(), protection.suite().id(), offer.isWanted(), effects)) {
                ring.offer(offer.key(), protection.suite(), protection.model());
            }
            store.use(protection.key());
        });
    }

    private Behavior<ProtocolMessage> onWithdraw(final Rekeying.Withdraw withdraw) {
        return whileUnencrypted(withdraw.replyTo(), agreement -> {
            agreement.onWithdraw(effects);
            ring.withdraw();
        });
    }

    private Behavior<ProtocolMessage> whileUnencrypted(
            final ActorRef<KeyChange> replyTo, final Consumer<EncryptionAgreement> change) {
        if (core instanceof EncryptionAgreement agreement) {
            change.accept(agreement);
            replyTo.tell(new KeyChange.Made(core.state(), NodeSet.EMPTY));
        } else {
            replyTo.tell(new KeyChange.Refused("frames are encrypted already"));
        }
        return applied();
    }

    private int ticket(final ActorRef<KeyChange> replyTo) {
        lastTicket = lastTicket == Integer.MAX_VALUE ? 1 : lastTicket + 1;
        tickets.put(lastTicket, replyTo);
        return lastTicket;
    }

    @Override
    public void contribute(final KeyEffect.Contribute effect) {
        barrier.tell(new BarrierCommand.Contribute(effect.ringId(), ServiceId.KEYS, effect.contribution()));
    }

    @Override
    public void submit(final KeyEffect.Submit effect) {
        holder.tell(
                new HolderCommand.Submit(new OutgoingMessage(ServiceId.KEYS, effect.guarantee(), effect.message())));
    }

    @Override
    public void activate(final KeyEffect.Activate effect) {
        ring.activate(effect.keyId());
    }

    @Override
    public void drop(final KeyEffect.Drop effect) {
        ring.retire(effect.keyId());
        store.retired(effect.keyId());
    }

    @Override
    public void store(final KeyEffect.Store effect) {
        publisher.notifyKeys(effect.state());
        store.store(effect.state());
    }

    @Override
    public void close(final KeyEffect.Close effect) {
        epochs.close(effect.peers());
    }

    @Override
    public void mix(final KeyEffect.Mix effect) {
        epochs.mixWith(effect.peers());
    }

    @Override
    public void invite(final KeyEffect.Invite effect) {
        epochs.invite(effect.peers(), effect.keyId());
    }

    @Override
    public void refuseUnencrypted(final KeyEffect.RefuseUnencrypted effect) {
        ring.refuseUnencrypted();
    }

    @Override
    public void answer(final KeyEffect.Answer effect) {
        final ActorRef<KeyChange> asker = tickets.remove(effect.ticket());
        if (asker != null) {
            asker.tell(effect.result());
        }
    }

    @Override
    public void log(final KeyEffect.Log effect) {
        if (effect.isWarning()) {
            TOTEM.warn("Keys: {}", effect.sentence());
        } else {
            TOTEM.info("Keys: {}", effect.sentence());
        }
    }
}
