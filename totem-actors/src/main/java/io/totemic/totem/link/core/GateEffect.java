/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.message.Handshake;
import io.totemic.protocol.message.Nonce;

/** What the {@link EpochGate} wants to be sent. */
public sealed interface GateEffect {

    /** Calls the method of {@code handler} that is named after this effect. */
    void applyTo(Handler handler);

    /** One method for each effect. */
    interface Handler {
        void sendChallenge(SendChallenge effect);

        void sendAnswer(SendAnswer effect);

        void repeatJoin(RepeatJoin effect);

        void sendReached(SendReached effect);
    }

    /** Asks a peer to prove that it is running; sealed with a key that the peer has. */
    record SendChallenge(NodeId peer, Nonce nonce, int keyId) implements GateEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.sendChallenge(this);
        }
    }

    /** Proves to a peer that this node is running; sealed with a key that the peer has. */
    record SendAnswer(NodeId peer, Nonce nonce, int keyId) implements GateEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.sendAnswer(this);
        }
    }

    /**
     * Sends the last JOIN again to a peer that could not accept it, so that the peer need not wait for the next one.
     */
    record RepeatJoin(NodeId peer) implements GateEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.repeatJoin(this);
        }
    }

    /** Reminds a peer of how far its frames had come; sealed with a key that the peer has. */
    record SendReached(Handshake.Reached frame, int keyId) implements GateEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.sendReached(this);
        }
    }
}
