/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import io.totemic.totem.link.Links;
import io.totemic.totem.link.PassingLinks;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/** Records arriving frames with their envelopes, as anybody on the network can. Called only on the ring loop. */
final class FrameRecorder extends PassingLinks {

    private static final int MOST_RECORDED = 4_000;

    private final Receiver recording = this::onFrame;
    private final List<byte[]> recorded = new ArrayList<>();
    private Receiver receiver;
    private boolean isRecording;

    FrameRecorder(final Links links) {
        super(links);
    }

    /** Records from now on. */
    void begin() {
        isRecording = true;
    }

    /** Writes what was recorded, each envelope after its length in 4 bytes; returns how many. */
    int end(final Path file) {
        isRecording = false;
        final int count = recorded.size();
        try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(file))) {
            for (final byte[] envelope : recorded) {
                out.writeInt(envelope.length);
                out.write(envelope);
            }
        } catch (final IOException failure) {
            throw new UncheckedIOException("recorded frames cannot be written to " + file, failure);
        }
        recorded.clear();
        return count;
    }

    @Override
    public int pollData(final Receiver newReceiver, final int limitFrames) {
        receiver = newReceiver;
        return super.pollData(recording, limitFrames);
    }

    @Override
    public int pollTokenAndControl(final Receiver newReceiver, final int limitFrames) {
        receiver = newReceiver;
        return super.pollTokenAndControl(recording, limitFrames);
    }

    private boolean onFrame(final DirectBuffer buffer, final int offset, final int length) {
        if (isRecording && recorded.size() < MOST_RECORDED) {
            final byte[] envelope = new byte[length];
            buffer.getBytes(offset, envelope);
            recorded.add(envelope);
        }
        return receiver.onFrame(buffer, offset, length);
    }
}
