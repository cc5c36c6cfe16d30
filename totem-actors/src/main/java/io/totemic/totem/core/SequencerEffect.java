/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.RegularMessage;
import java.util.List;

/** What the sequencer asks its actor to do. */
public sealed interface SequencerEffect {

    /** Calls the method of {@code handler} that is named after this effect. */
    void applyTo(Handler handler);

    /** One method for each effect, so that an effect that is not handled is a compile error. */
    interface Handler {

        void passFrames(PassFrames effect);

        void passToken(PassToken effect);

        void reportDropped(ReportDropped effect);
    }

    /** To the tracker, which stores these frames and then multicasts them. */
    record PassFrames(List<RegularMessage> frames) implements SequencerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.passFrames(this);
        }
    }

    /** To the tracker, after the frames that it covers: the token, as if it had just arrived. */
    record PassToken(OrfToken token) implements SequencerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.passToken(this);
        }
    }

    /** To the tracker, which counts it: a forward came twice, out of turn, or after its reservation. */
    record ReportDropped() implements SequencerEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.reportDropped(this);
        }
    }
}
