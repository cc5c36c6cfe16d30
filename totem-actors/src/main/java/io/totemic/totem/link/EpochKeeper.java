/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingTime;
import io.totemic.protocol.codec.FrameFault;
import io.totemic.protocol.codec.HandshakeCodec;
import io.totemic.protocol.message.Handshake;
import io.totemic.protocol.message.KeyState;
import io.totemic.protocol.message.Nonce;
import io.totemic.totem.link.core.EpochGate;
import io.totemic.totem.link.core.GateEffect;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;

/**
 * Tells new frames from replayed ones: decodes frames for the {@link EpochGate} and applies its effects. Without keys
 * there is no gate, and every frame counts as new. Called only on the ring loop.
 */
public interface EpochKeeper {

    /** For unencrypted frames, which anybody can forge: an epoch proves nothing, and there is no handshake. */
    EpochKeeper NONE = new EpochKeeper() {
        @Override
        public boolean isHandshake(final DirectBuffer frame) {
            return false;
        }

        @Override
        public FrameFault onFrame(final NodeId transmitter, final long epoch, final long counter, final int keyId) {
            return null;
        }

        @Override
        public FrameFault onHandshake(
                final NodeId transmitter,
                final long epoch,
                final long counter,
                final int keyId,
                final DirectBuffer frame) {
            return FrameFault.HANDSHAKE;
        }

        @Override
        public void close(final NodeSet peers) {}
    };

    /** Whether an opened frame is for the gate and not for the protocol actors. */
    boolean isHandshake(DirectBuffer frame);

    /** Checks a genuine frame for the protocol actors. Returns why it is dropped, or null if it is not. */
    FrameFault onFrame(NodeId transmitter, long epoch, long counter, int keyId);

    /** Handles a genuine frame for the gate. Returns why it is dropped, or null if it is not. */
    FrameFault onHandshake(NodeId transmitter, long epoch, long counter, int keyId, DirectBuffer frame);

    /**
     * Makes these peers prove again that they are running, and that they can read frames sealed with the active key.
     */
    void close(NodeSet peers);

    /**
     * While encryption is being turned on: these peers are heard whether or not they encrypt. Any other peer is heard
     * only if it does as this node does, because it might not hear this node.
     */
    default void mixWith(final NodeSet peers) {}

    /** Makes these peers prove that they are running and have this key, before they seal with it. */
    default void invite(final NodeSet peers, final int keyId) {}

    /**
     * The keeper for encrypted frames.
     *
     * @param nonces must be unpredictable
     * @param onKeys receives the key state that a running peer reports
     * @param onReverted must end the node, which can send nothing any more
     */
    static EpochKeeper of(
            final EpochGate gate,
            final FramePublisher publisher,
            final RingTime time,
            final Supplier<Nonce> nonces,
            final BiConsumer<NodeId, KeyState> onKeys,
            final Consumer<RevertedException> onReverted) {
        return new Gated(gate, publisher, time, nonces, onKeys, onReverted);
    }

    /** Applies the effects of a gate. */
    final class Gated implements EpochKeeper, GateEffect.Handler {

        private static final Nonce UNUSED = new Nonce(0, 0);

        private final EpochGate gate;
        private final FramePublisher publisher;
        private final RingTime time;
        private final Supplier<Nonce> nonces;
        private final BiConsumer<NodeId, KeyState> onKeys;
        private final Consumer<RevertedException> onReverted;
        private final Effects<GateEffect> effects = new Effects<>();
        private NodeSet mixed = NodeSet.EMPTY;

        private Gated(
                final EpochGate gate,
                final FramePublisher publisher,
                final RingTime time,
                final Supplier<Nonce> nonces,
                final BiConsumer<NodeId, KeyState> onKeys,
                final Consumer<RevertedException> onReverted) {
            this.onKeys = onKeys;
            this.onReverted = onReverted;
            this.gate = gate;
            this.publisher = publisher;
            this.time = time;
            this.nonces = nonces;
        }

        @Override
        public boolean isHandshake(final DirectBuffer frame) {
            return HandshakeCodec.isHandshake(frame, 0);
        }

        @Override
        public FrameFault onFrame(final NodeId transmitter, final long epoch, final long counter, final int keyId) {
            if (keyId == 0) {
                return publisher.keyId() == 0 || mixed.contains(transmitter) ? null : FrameFault.ENVELOPE_KEY;
            }
            final boolean isOtherKey = isOtherKey(transmitter, keyId);
            final FrameFault fault = gate.onFrame(
                    transmitter,
                    epoch,
                    counter,
                    keyId,
                    isOtherKey,
                    time.nowNs(),
                    isOtherKey ? nonces.get() : nonceFor(transmitter, epoch),
                    effects);
            apply();
            return fault;
        }

        @Override
        public FrameFault onHandshake(
                final NodeId transmitter,
                final long epoch,
                final long counter,
                final int keyId,
                final DirectBuffer frame) {
            if (keyId == 0) {
                // Anybody can forge an unencrypted answer.
                return FrameFault.HANDSHAKE;
            }
            final FrameFault damage = HandshakeCodec.check(frame, 0, frame.capacity());
            if (damage != null) {
                return damage;
            }
            final Handshake handshake = HandshakeCodec.decode(frame, 0);
            final FrameFault fault = switch (handshake) {
                case Handshake.Challenge challenge ->
                    gate.onChallenge(
                            transmitter,
                            epoch,
                            counter,
                            keyId,
                            challenge,
                            publisher.lastJoinNs(),
                            time.nowNs(),
                            nonceFor(transmitter, epoch),
                            effects);
                case Handshake.Answer answer ->
                    gate.onAnswer(transmitter, epoch, counter, isOtherKey(transmitter, keyId), answer, time.nowNs());
                case Handshake.Reached reached -> {
                    publisher.onReached(transmitter, reached).ifPresent(onReverted);
                    yield null;
                }
            };
            apply();
            if (fault == null && handshake instanceof Handshake.Answer answer) {
                onKeys.accept(transmitter, answer.keys());
            }
            return fault;
        }

        @Override
        public void close(final NodeSet peers) {
            gate.close(peers);
        }

        @Override
        public void mixWith(final NodeSet peers) {
            mixed = peers;
        }

        @Override
        public void invite(final NodeSet peers, final int keyId) {
            peers.forEach(peer -> gate.invite(peer, keyId, time.nowNs(), nonces.get(), effects));
            apply();
        }

        private boolean isOtherKey(final NodeId transmitter, final int keyId) {
            return publisher.keyId() == 0 ? !mixed.contains(transmitter) : keyId != publisher.keyId();
        }

        @Override
        public void sendChallenge(final GateEffect.SendChallenge effect) {
            publisher.sendChallenge(effect.peer(), effect.nonce(), effect.keyId());
        }

        @Override
        public void sendAnswer(final GateEffect.SendAnswer effect) {
            publisher.sendAnswer(effect.peer(), effect.nonce(), effect.keyId());
        }

        @Override
        public void repeatJoin(final GateEffect.RepeatJoin effect) {
            publisher.repeatJoin(effect.peer());
        }

        @Override
        public void sendReached(final GateEffect.SendReached effect) {
            publisher.sendReached(effect.frame(), effect.keyId());
        }

        private Nonce nonceFor(final NodeId transmitter, final long epoch) {
            return gate.needsNonce(transmitter, epoch) ? nonces.get() : UNUSED;
        }

        private void apply() {
            if (!effects.isEmpty()) {
                effects.drainTo(effect -> effect.applyTo(this));
            }
        }
    }
}
