/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.trace;

import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SequenceNumbers;
import io.totemic.simulation.check.FrameId;
import io.totemic.simulation.check.Trace;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reduces traces that lack their beginnings to what can be compared: of each ring, the frames from the first one that
 * is known of every process that was on it. What remains is the trace of a ring whose numbering began there, so
 * checkers need not know that anything is missing.
 */
final class KnownFrames {

    /** By ring, the seq of the first frame that is known of every process; empty if there is none. */
    private final Map<RingId, Optional<Integer>> firstOf = new LinkedHashMap<>();

    private KnownFrames() {}

    /** Removes from {@code incarnations} what cannot be compared. Returns a sentence for each thing that is removed. */
    static List<String> reduce(final List<TraceFile.Incarnation> incarnations) {
        final KnownFrames known = new KnownFrames();
        for (final TraceFile.Incarnation each : incarnations) {
            if (each.isBeheaded) {
                beginWithARing(each);
            }
            if (each.eventsWithoutFrames >= 0) {
                known.read(each);
            }
        }
        final List<String> notes = known.notes();
        incarnations.forEach(each -> each.ring.removeIf(event -> frameOf(event) != null && !known.has(frameOf(event))));
        if (incarnations.stream().anyMatch(each -> each.areContentsUnknown)) {
            incarnations.forEach(each -> each.ring.replaceAll(KnownFrames::withoutContent));
            notes.add("flight recorders have no contents of frames and no messages of groups: these are not checked");
        }
        return notes;
    }

    private List<String> notes() {
        final List<String> notes = new ArrayList<>();
        firstOf.forEach((ringId, first) -> first.ifPresent(seq ->
                notes.add("ring " + ringId + " is checked from frame " + Integer.toUnsignedString(seq) + " on")));
        final long without = firstOf.values().stream().filter(Optional::isEmpty).count();
        if (without > 0) {
            notes.add(without + " rings are checked without their frames");
        }
        return notes;
    }

    /** What a process did before the first configuration that is known has no place. */
    private static void beginWithARing(final TraceFile.Incarnation each) {
        int begin = 0;
        while (begin < each.ring.size() && regularOf(each.ring.get(begin)) == null) {
            begin++;
        }
        each.ring.subList(0, begin).clear();
        each.eventsWithoutFrames = Math.max(0, each.eventsWithoutFrames - begin);
    }

    /** Frames are missing up to a position. Of the rings before it, only the last one can have frames behind it. */
    private void read(final TraceFile.Incarnation each) {
        RingId current = null;
        int at = 0;
        for (; at < each.eventsWithoutFrames; at++) {
            final RegularConfiguration regular = regularOf(each.ring.get(at));
            if (regular != null) {
                limit(current, Optional.empty());
                current = regular.ringId();
            }
        }
        Optional<Integer> first = Optional.empty();
        for (; at < each.ring.size() && regularOf(each.ring.get(at)) == null && first.isEmpty(); at++) {
            if (each.ring.get(at) instanceof Trace.FrameDelivered delivered) {
                first = Optional.of(delivered.frame().seq());
            }
        }
        limit(current, first);
    }

    private void limit(final RingId ringId, final Optional<Integer> first) {
        if (ringId != null) {
            firstOf.merge(
                    ringId,
                    first,
                    (one, other) ->
                            one.isEmpty() || (other.isPresent() && SequenceNumbers.isBefore(other.get(), one.get()))
                                    ? one
                                    : other);
        }
    }

    private boolean has(final FrameId frame) {
        final Optional<Integer> first = firstOf.get(frame.ringId());
        return first == null || (first.isPresent() && !SequenceNumbers.isBefore(frame.seq(), first.get()));
    }

    private static RegularConfiguration regularOf(final Trace.RingEvent event) {
        return event instanceof Trace.Configured configured
                        && configured.configuration() instanceof RegularConfiguration regular
                ? regular
                : null;
    }

    private static FrameId frameOf(final Trace.RingEvent event) {
        if (event instanceof Trace.FrameDelivered delivered) {
            return delivered.frame();
        }
        return event instanceof Trace.FrameOriginated originated ? originated.frame() : null;
    }

    private static Trace.RingEvent withoutContent(final Trace.RingEvent event) {
        if (event instanceof Trace.FrameDelivered delivered) {
            return new Trace.FrameDelivered(withoutContent(delivered.frame()), event.atNs());
        }
        return event instanceof Trace.FrameOriginated originated
                ? new Trace.FrameOriginated(withoutContent(originated.frame()), event.atNs())
                : event;
    }

    private static FrameId withoutContent(final FrameId frame) {
        return new FrameId(frame.ringId(), frame.seq(), frame.sender(), 0, frame.isSafe());
    }
}
