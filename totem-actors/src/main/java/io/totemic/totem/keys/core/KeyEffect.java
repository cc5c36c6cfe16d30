/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.keys.core;

import io.totemic.protocol.Guarantee;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.crypto.KeyChange;
import io.totemic.protocol.message.KeyState;

/** What the key agreement asks its actor to do. */
public sealed interface KeyEffect {

    /** Calls the method of {@code handler} that is named after this effect. */
    void applyTo(Handler handler);

    /** One method for each effect, so that an effect that is not handled is a compile error. */
    interface Handler {
        void contribute(Contribute effect);

        void submit(Submit effect);

        void activate(Activate effect);

        void drop(Drop effect);

        void store(Store effect);

        void close(Close effect);

        void mix(Mix effect);

        void invite(Invite effect);

        void refuseUnencrypted(RefuseUnencrypted effect);

        void answer(Answer effect);

        void log(Log effect);
    }

    /** To the barrier: this node's contribution to the synchronisation of a ring. */
    record Contribute(RingId ringId, byte[] contribution) implements KeyEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.contribute(this);
        }
    }

    /** To the holder: a message to be ordered. */
    record Submit(byte[] message, Guarantee guarantee) implements KeyEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.submit(this);
        }
    }

    /** To the key ring: seal with this key. */
    record Activate(int keyId) implements KeyEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.activate(this);
        }
    }

    /** To the key ring and the key files: remove this key, which no longer seals frames. */
    record Drop(int keyId) implements KeyEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.drop(this);
        }
    }

    /** To the disk, and to the answers to challenges: the key state of this node. */
    record Store(KeyState state) implements KeyEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.store(this);
        }
    }

    /** To the epochs: make these peers prove again that they are running. */
    record Close(NodeSet peers) implements KeyEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.close(this);
        }
    }

    /** To the epochs: hear these peers whether or not they encrypt. */
    record Mix(NodeSet peers) implements KeyEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.mix(this);
        }
    }

    /** To the epochs: make these peers prove that they are running and have this key. */
    record Invite(NodeSet peers, int keyId) implements KeyEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.invite(this);
        }
    }

    /** To the key ring: accept no unencrypted frame any more. */
    record RefuseUnencrypted() implements KeyEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.refuseUnencrypted(this);
        }
    }

    /** To the sender of the request with this ticket. */
    record Answer(int ticket, KeyChange result) implements KeyEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.answer(this);
        }
    }

    /** For the log. */
    record Log(boolean isWarning, String sentence) implements KeyEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.log(this);
        }
    }
}
