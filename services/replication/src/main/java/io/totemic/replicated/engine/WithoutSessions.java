/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.RepeatableMachine.Numbered;
import io.totemic.replicated.engine.RepeatableMachine.Remembered;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.function.Function;

/**
 * The format of the locks, whose commands carry no client and no number. Replicas cannot recognise a repetition of
 * such a command. So the client repeats only what was certainly not executed, and only while its replica serves.
 * After any other failure, the service compares its requests with the next state, and asks for what is missing.
 */
final class WithoutSessions {
    private WithoutSessions() {}

    static <C> PayloadCodec<Numbered<C>> commands(final PayloadCodec<C> codec, final boolean hasGuests) {
        return new PayloadCodec<>() {
            @Override
            public byte[] encode(final Numbered<C> numbered) {
                return GuestCodecs.encode(numbered, codec);
            }

            @Override
            public Numbered<C> decode(final byte[] payload) {
                try {
                    final ByteBuffer buffer = ByteBuffer.wrap(payload);
                    final GuestCommand guest = hasGuests ? GuestCodecs.takeCommand(buffer) : null;
                    return new Numbered<>(
                            Place.NONE, 0, 0, false, guest, null, GuestCodecs.takeRest(buffer, guest, codec));
                } catch (final BufferUnderflowException e) {
                    throw new UnreadableMessageException("a command has " + payload.length + " bytes", e);
                }
            }
        };
    }

    static <S, R> PayloadCodec<Remembered<S, R>> states(final PayloadCodec<S> codec) {
        return new Unwrapping<>(codec, Remembered::state, state -> Remembered.of(state, Sessions.none()));
    }

    private record Unwrapping<T, W>(PayloadCodec<T> codec, Function<W, T> unwrap, Function<T, W> wrap)
            implements PayloadCodec<W> {
        @Override
        public byte[] encode(final W wrapped) {
            return codec.encode(unwrap.apply(wrapped));
        }

        @Override
        public W decode(final byte[] payload) {
            return wrap.apply(codec.decode(payload));
        }
    }
}
