/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import io.totemic.protocol.Invariants;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.Symptom;
import io.totemic.protocol.message.Trial;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Frame type 11. After the header: round, stamp and number of long trials u32 each, stream u8, distance, number of
 * notes and length of the padding u16 each; for each note node, stamp and time held u32 each, lack of the long trial
 * u8, and symptom u8 or 255; the padding; an optional {@link Appendix}.
 */
final class TrialCodec {
    private static final int ROUND_OFFSET = 13;
    private static final int STAMP_OFFSET = 17;
    private static final int LONG_TRIALS_OFFSET = 21;
    private static final int CHANNEL_OFFSET = 25;
    private static final int DISTANCE_OFFSET = 26;
    private static final int NOTES_OFFSET = 28;
    private static final int PADDING_OFFSET = 30;
    private static final int LIST_OFFSET = FrameLayout.TRIAL_HEADER_LENGTH;

    private static final int NOTE_STAMP_OFFSET = 4;
    private static final int NOTE_HELD_OFFSET = 8;
    private static final int NOTE_LACK_OFFSET = 12;
    private static final int NOTE_FAULT_OFFSET = 13;
    private static final int NOTE_BYTES = 14;
    private static final int NO_FAULT = 255;

    private TrialCodec() {}

    static int encode(final Trial trial, final MutableDirectBuffer buffer, final int offset) {
        final ByteOrder order = ByteOrder.LITTLE_ENDIAN;
        Invariants.check(trial.paddingBytes() <= 0xFFFF, "a trial has %s bytes of padding", trial.paddingBytes());
        FrameLayout.putHeader(
                buffer, offset, FrameLayout.TYPE_TRIAL, 0, trial.sender().value());
        buffer.putInt(offset + ROUND_OFFSET, trial.round(), order);
        buffer.putInt(offset + STAMP_OFFSET, trial.stampMs(), order);
        buffer.putInt(offset + LONG_TRIALS_OFFSET, trial.longTrials(), order);
        buffer.putByte(offset + CHANNEL_OFFSET, (byte) BeaconCodec.CHANNELS.indexOf(trial.channel()));
        buffer.putShort(offset + DISTANCE_OFFSET, (short) trial.distanceMs(), order);
        buffer.putShort(offset + NOTES_OFFSET, (short) trial.notes().size(), order);
        buffer.putShort(offset + PADDING_OFFSET, (short) trial.paddingBytes(), order);
        int at = offset + LIST_OFFSET;
        for (final Trial.Note note : trial.notes()) {
            buffer.putInt(at, note.node().value(), order);
            buffer.putInt(at + NOTE_STAMP_OFFSET, note.stampMs(), order);
            buffer.putInt(at + NOTE_HELD_OFFSET, note.heldMs(), order);
            buffer.putByte(at + NOTE_LACK_OFFSET, (byte) (note.lacksLongTrial() ? 1 : 0));
            buffer.putByte(
                    at + NOTE_FAULT_OFFSET,
                    note.fault().map(TrialCodec::numberOf).orElse(NO_FAULT).byteValue());
            at += NOTE_BYTES;
        }
        if (trial.isLong()) {
            // The buffer still has an earlier frame, which must not be sent again.
            buffer.setMemory(at, trial.paddingBytes(), (byte) 0);
        }
        return at + trial.paddingBytes() - offset;
    }

    private static int numberOf(final Symptom symptom) {
        Invariants.check(BeaconCodec.SYMPTOMS.contains(symptom), "%s has no number on the wire", symptom);
        return BeaconCodec.SYMPTOMS.indexOf(symptom);
    }

    static FrameFault check(final DirectBuffer buffer, final int offset, final int length, final ByteOrder order) {
        if (length < LIST_OFFSET) {
            return FrameFault.LENGTH;
        }
        final int notes = u16(buffer, offset + NOTES_OFFSET, order);
        if (buffer.getInt(offset + FrameLayout.NODE_ID_OFFSET) == 0
                || Byte.toUnsignedInt(buffer.getByte(offset + CHANNEL_OFFSET)) >= BeaconCodec.CHANNELS.size()
                || notes > FrameLayout.PROCESSOR_COUNT_MAX) {
            return FrameFault.RANGE;
        }
        final int end = LIST_OFFSET + notes * NOTE_BYTES + u16(buffer, offset + PADDING_OFFSET, order);
        if (length < end || !Appendix.isSane(buffer, offset + end, length - end, order)) {
            return FrameFault.LENGTH;
        }
        for (int i = 0; i < notes; i++) {
            if (buffer.getInt(offset + LIST_OFFSET + i * NOTE_BYTES) == 0) {
                return FrameFault.RANGE;
            }
        }
        return null;
    }

    static Trial decode(final DirectBuffer buffer, final int offset, final ByteOrder order) {
        final List<Trial.Note> notes = new ArrayList<>();
        int at = offset + LIST_OFFSET;
        for (int i = u16(buffer, offset + NOTES_OFFSET, order); i > 0; i--, at += NOTE_BYTES) {
            // A later build may know more symptoms.
            final int symptom = Byte.toUnsignedInt(buffer.getByte(at + NOTE_FAULT_OFFSET));
            notes.add(new Trial.Note(
                    new NodeId(buffer.getInt(at, order)),
                    buffer.getInt(at + NOTE_STAMP_OFFSET, order),
                    buffer.getInt(at + NOTE_HELD_OFFSET, order),
                    buffer.getByte(at + NOTE_LACK_OFFSET) != 0,
                    symptom < BeaconCodec.SYMPTOMS.size()
                            ? Optional.of(BeaconCodec.SYMPTOMS.get(symptom))
                            : Optional.empty()));
        }
        return new Trial(
                new NodeId(buffer.getInt(offset + FrameLayout.NODE_ID_OFFSET, order)),
                BeaconCodec.CHANNELS.get(buffer.getByte(offset + CHANNEL_OFFSET)),
                buffer.getInt(offset + ROUND_OFFSET, order),
                buffer.getInt(offset + STAMP_OFFSET, order),
                buffer.getInt(offset + LONG_TRIALS_OFFSET, order),
                u16(buffer, offset + DISTANCE_OFFSET, order),
                notes,
                u16(buffer, offset + PADDING_OFFSET, order));
    }

    private static int u16(final DirectBuffer buffer, final int at, final ByteOrder order) {
        return Short.toUnsignedInt(buffer.getShort(at, order));
    }
}
