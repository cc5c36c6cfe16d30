/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.fuzz;

import io.totemic.protocol.codec.FrameCodec;
import io.totemic.protocol.codec.FrameSanity;
import io.totemic.protocol.codec.RegularMessageCodec;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.protocol.message.TotemMessage;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Frames of all kinds, in both byte orders. A frame that passes the sanity check can be decoded, and means the same
 * when it is encoded again.
 */
final class FrameTarget implements FuzzTarget {

    @Override
    public boolean decode(final byte[] input) {
        // The bytes around the frame must not be read.
        final byte[] between = new byte[input.length + 32];
        Arrays.fill(between, (byte) 0xA5);
        System.arraycopy(input, 0, between, 16, input.length);
        return decode(new UnsafeBuffer(between, 16, input.length), input.length);
    }

    /** Whether the frame is accepted. */
    static boolean decode(final UnsafeBuffer frame, final int length) {
        if (FrameSanity.check(frame, 0, length) != null) {
            return false;
        }
        final TotemMessage message = FrameCodec.decode(frame, 0, length);
        final byte[] written = ExampleFrames.encode(message);
        Expect.that(
                FrameSanity.check(new UnsafeBuffer(written), 0, written.length) == null,
                "what was decoded is sane when it is encoded");
        final TotemMessage again = FrameCodec.decode(new UnsafeBuffer(written), 0, written.length);
        if (message instanceof RegularMessage regular) {
            final RegularMessage other = (RegularMessage) again;
            Expect.that(
                    regular.toString().equals(other.toString())
                            && regular.isSafe() == other.isSafe()
                            && Arrays.equals(regular.payload(), other.payload()),
                    "a data frame that is written again is the same");
            if (regular.isEncapsulated()) {
                RegularMessageCodec.unwrap(regular);
            }
        } else if (message instanceof Forward forward && again instanceof Forward other) {
            Expect.that(
                    forward.toString().equals(other.toString()) && Arrays.equals(forward.packet(), other.packet()),
                    "a forward that is written again is the same");
        } else {
            Expect.that(
                    message.equals(again) || message.toString().equals(again.toString()),
                    "a frame that is written again is the same");
        }
        return true;
    }

    @Override
    public List<byte[]> seeds() {
        return ExampleFrames.bytes();
    }

    @Override
    public int longestInputBytes() {
        // A commit token with 384 members has 10 793 bytes.
        return 12_000;
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(16 * 1024, 200);
    }
}
