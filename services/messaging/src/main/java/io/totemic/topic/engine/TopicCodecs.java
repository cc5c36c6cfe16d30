/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.engine;

import static io.totemic.messaging.Fields.readBytes;
import static io.totemic.messaging.Fields.readPlace;
import static io.totemic.messaging.Fields.require;
import static io.totemic.messaging.Fields.writeBytes;
import static io.totemic.messaging.Fields.writePlace;

import io.totemic.PayloadCodec;
import io.totemic.messaging.Fields;
import io.totemic.protocol.ByteSource;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.StreamingCodec;
import io.totemic.topic.core.Break;
import io.totemic.topic.core.EventLog;
import io.totemic.topic.core.TopicCommand;
import io.totemic.topic.core.TopicResult;
import io.totemic.topic.core.TopicState;
import io.totemic.topic.data.Retention;
import io.totemic.topic.data.StoredEvent;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Iterator;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * The bytes of a topic on the wire and on disk, which all later builds must read. A state has format 1 until a command
 * has named a confirmed place. So that is no old format: each new topic has it, in a file and in a transfer.
 */
final class TopicCodecs {

    private static final String OWNER = "a topic";

    private static final int PUBLISH = 1;
    private static final int CONFIGURE = 2;
    private static final int TICK = 3;
    private static final int FIND_END = 4;
    private static final int PUBLISH_AND_CONFIRM = 5;
    private static final int TRIM = 6;
    private static final int PUBLISH_AND_TRIM = 7;

    private static final int ACCEPTED = 1;
    private static final int FULL = 2;
    private static final int IGNORED = 3;

    private static final int FIRST_FORMAT = 1;
    private static final int FORMAT = 2;

    /** The length of an event without its key and value. */
    private static final int EVENT_BYTES = 3 * Long.BYTES + 2 * Integer.BYTES;

    static final PayloadCodec<TopicCommand> COMMANDS =
            Fields.codec(OWNER, TopicCodecs::writeCommand, whole(TopicCodecs::readCommand));

    static final PayloadCodec<TopicResult> RESULTS =
            Fields.codec(OWNER, TopicCodecs::writeResult, whole(TopicCodecs::readResult));

    static final StreamingCodec<TopicState> STATES = new StreamingCodec<>() {
        @Override
        public ByteSource write(final TopicState state) {
            final Iterator<StoredEvent> events = state.log().events().values().iterator();
            return ByteSource.of(Fields.bytesOf(state, TopicCodecs::writeHead))
                    .followedBy(ByteSource.of(
                            Math.toIntExact(estimatedBytes(state)),
                            () -> Fields.bytesOf(events.next(), TopicCodecs::writeEvent)));
        }

        @Override
        public TopicState read(final ByteSource bytes) {
            return Fields.read(OWNER, bytes.asStream(), whole(TopicCodecs::readState));
        }

        // Exactly the length of the events.
        @Override
        public long estimatedBytes(final TopicState state) {
            return state.log().bytes()
                    - (long) state.log().events().size() * (StoredEvent.OVERHEAD_BYTES - EVENT_BYTES);
        }

        @Override
        public long heapBytes(final TopicState state) {
            return state.log().bytes();
        }
    };

    private TopicCodecs() {}

    private static <T> Fields.Reading<T> whole(final Fields.Reading<T> reading) {
        return in -> {
            final T value = reading.read(in);
            require(in.available() == 0, "they are too many");
            return value;
        };
    }

    private static void writeCommand(final TopicCommand command, final DataOutputStream out) throws IOException {
        switch (command) {
            case TopicCommand.Publish publish -> writePublish(publish, out);
            case TopicCommand.Configure configure -> {
                out.write(CONFIGURE);
                writeRetention(configure.retention(), out);
            }
            case TopicCommand.Trim trim -> {
                out.write(TRIM);
                out.writeLong(trim.keepBytes());
            }
            case TopicCommand.Tick tick -> {
                out.write(TICK);
                out.writeLong(tick.number());
            }
            default -> out.write(FIND_END);
        }
    }

    private static TopicCommand readCommand(final DataInputStream in) throws IOException {
        return switch (in.readUnsignedByte()) {
            case PUBLISH -> readPublish(Place.NONE, TopicCommand.Publish.KEEP_ALL, in);
            case PUBLISH_AND_CONFIRM -> readPublish(readConfirmed(in), TopicCommand.Publish.KEEP_ALL, in);
            case PUBLISH_AND_TRIM -> readPublish(readPlace(in), readKept(in), in);
            case TRIM -> new TopicCommand.Trim(readKept(in));
            case CONFIGURE -> new TopicCommand.Configure(readRetention(in));
            case TICK -> new TopicCommand.Tick(in.readLong());
            case FIND_END -> new TopicCommand.FindEnd();
            default -> throw new IOException("the type of the command is unknown");
        };
    }

    private static void writePublish(final TopicCommand.Publish publish, final DataOutputStream out)
            throws IOException {
        if (publish.keepBytes() != TopicCommand.Publish.KEEP_ALL) {
            out.write(PUBLISH_AND_TRIM);
            writePlace(publish.confirmed(), out);
            out.writeLong(publish.keepBytes());
        } else if (publish.confirmed().equals(Place.NONE)) {
            out.write(PUBLISH);
        } else {
            out.write(PUBLISH_AND_CONFIRM);
            writePlace(publish.confirmed(), out);
        }
        out.writeLong(publish.roomBytes());
        writeBytes(publish.key(), out);
        writeBytes(publish.value(), out);
    }

    private static TopicCommand readPublish(final Place confirmed, final long keepBytes, final DataInputStream in)
            throws IOException {
        final long roomBytes = in.readLong();
        return new TopicCommand.Publish(readBytes(in), readBytes(in), roomBytes, confirmed, keepBytes);
    }

    private static long readKept(final DataInputStream in) throws IOException {
        final long bytes = in.readLong();
        require(bytes >= 0 && bytes <= Retention.BYTES_MAX, "no topic has the size that is to be kept");
        return bytes;
    }

    private static void writeResult(final TopicResult result, final DataOutputStream out) throws IOException {
        switch (result) {
            case TopicResult.Accepted accepted -> {
                out.write(ACCEPTED);
                writePlace(accepted.end(), out);
            }
            case TopicResult.Configured configured -> writeResult(new TopicResult.Accepted(configured.end()), out);
            case TopicResult.Full full -> {
                out.write(FULL);
                out.writeLong(full.bytes());
                out.writeLong(full.limitBytes());
            }
            default -> out.write(IGNORED);
        }
    }

    private static TopicResult readResult(final DataInputStream in) throws IOException {
        return switch (in.readUnsignedByte()) {
            case ACCEPTED -> new TopicResult.Accepted(readPlace(in));
            case FULL -> new TopicResult.Full(in.readLong(), in.readLong());
            case IGNORED -> new TopicResult.Ignored();
            default -> throw new IOException("the type of the result is unknown");
        };
    }

    /** All of a state that comes before its events. */
    private static void writeHead(final TopicState state, final DataOutputStream out) throws IOException {
        final EventLog log = state.log();
        out.write(state.tracksConfirmed() ? FORMAT : FIRST_FORMAT);
        if (state.tracksConfirmed()) {
            writePlace(state.confirmed(), out);
        }
        out.writeBoolean(state.configured().isPresent());
        writeRetention(state.retention(), out);
        out.writeLong(state.tick());
        writePlace(state.agreedAt(), out);
        writePlace(state.last(), out);
        writePlace(log.floor(), out);
        out.writeLong(log.removed());
        out.writeInt(log.breaks().size());
        for (final Break each : log.breaks().values()) {
            writePlace(each.place(), out);
            if (state.tracksConfirmed()) {
                writePlace(each.confirmed(), out);
                writePlace(each.end(), out);
            }
        }
        out.writeInt(log.events().size());
    }

    private static void writeEvent(final StoredEvent event, final DataOutputStream out) throws IOException {
        writePlace(event.place(), out);
        writeBytes(event.key(), out);
        writeBytes(event.value(), out);
        out.writeLong(event.tick());
    }

    private static TopicState readState(final DataInputStream in) throws IOException {
        final int format = in.readUnsignedByte();
        require(format == FIRST_FORMAT || format == FORMAT, "their format is unknown");
        final Place confirmed = format == FORMAT ? readConfirmed(in) : Place.NONE;
        final boolean isConfigured = in.readBoolean();
        final Retention retention = readRetention(in);
        final long tick = in.readLong();
        final Place agreedAt = readPlace(in);
        final Place last = readPlace(in);
        require(confirmed.compareTo(last) <= 0, "the log is confirmed beyond its end");
        return new TopicState(
                readLog(in, format, last),
                isConfigured ? Optional.of(retention) : Optional.empty(),
                tick,
                agreedAt,
                last,
                confirmed);
    }

    private static EventLog readLog(final DataInputStream in, final int format, final Place last) throws IOException {
        final Place floor = readPlace(in);
        require(floor.compareTo(last) <= 0, "the log begins after its end");
        final long removed = in.readLong();
        TreePMap<Place, Break> breaks = TreePMap.empty();
        for (int left = in.readInt(); left != 0; left--) {
            final Place place = readPlace(in);
            final Break next = format == FORMAT ? new Break(place, readPlace(in), readPlace(in)) : Break.at(place);
            require(place.compareTo(within(floor, next.end(), last)) <= 0, "a break begins after its end");
            breaks = breaks.plus(place, next);
        }
        EventLog log = EventLog.after(floor, removed, breaks);
        Place place = floor;
        for (int left = in.readInt(); left != 0; left--) {
            place = within(place, readPlace(in), last);
            require(!breaks.containsKey(place), "an event has the place of a break");
            log = log.plus(new StoredEvent(place, readBytes(in), readBytes(in), in.readLong()));
        }
        return log;
    }

    private static Place within(final Place after, final Place place, final Place last) throws IOException {
        require(place.compareTo(after) > 0 && place.compareTo(last) <= 0, "the places are out of order");
        return place;
    }

    private static Place readConfirmed(final DataInputStream in) throws IOException {
        final Place place = readPlace(in);
        require(!place.equals(Place.NONE), "the confirmed place is missing");
        return place;
    }

    private static void writeRetention(final Retention retention, final DataOutputStream out) throws IOException {
        out.writeInt(retention.events());
        out.writeLong(retention.bytes());
        out.writeInt(retention.ageTicks());
    }

    private static Retention readRetention(final DataInputStream in) throws IOException {
        return new Retention(in.readInt(), in.readLong(), in.readInt());
    }
}
