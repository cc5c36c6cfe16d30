/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.map.core.Bytes;
import io.totemic.protocol.ByteSource;
import io.totemic.replicated.Place;
import io.totemic.replicated.StreamingCodec;
import io.totemic.topic.core.EventLog;
import io.totemic.topic.core.Retention;
import io.totemic.topic.core.StoredEvent;
import io.totemic.topic.core.TopicCommand;
import io.totemic.topic.core.TopicResult;
import io.totemic.topic.core.TopicState;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Function;
import org.pcollections.TreePSet;

/** The bytes of a topic on the wire and on disk, which all later builds must read. Numbers are big-endian. */
final class TopicCodecs {
    private static final byte PUBLISH = 1;
    private static final byte CONFIGURE = 2;
    private static final byte TICK = 3;
    private static final byte FIND_END = 4;

    private static final byte ACCEPTED = 1;
    private static final byte FULL = 2;
    private static final byte IGNORED = 3;

    private static final byte FORMAT = 1;
    private static final int PLACE_BYTES = 2 * Long.BYTES;
    private static final int RETENTION_BYTES = 2 * Integer.BYTES + Long.BYTES;
    private static final int EVENT_BYTES = PLACE_BYTES + Long.BYTES + 2 * Integer.BYTES;

    static final PayloadCodec<TopicCommand> COMMANDS = new PayloadCodec<>() {
        @Override
        public byte[] encode(final TopicCommand command) {
            if (command instanceof TopicCommand.Publish publish) {
                final int length = Long.BYTES
                        + 2 * Integer.BYTES
                        + publish.key().length()
                        + publish.value().length();
                final ByteBuffer out = begin(PUBLISH, length).putLong(publish.roomBytes());
                return put(put(out, publish.key()), publish.value()).array();
            }
            if (command instanceof TopicCommand.Configure configure) {
                return put(begin(CONFIGURE, RETENTION_BYTES), configure.retention())
                        .array();
            }
            return command instanceof TopicCommand.Tick tick
                    ? begin(TICK, Long.BYTES).putLong(tick.number()).array()
                    : new byte[] {FIND_END};
        }

        @Override
        public TopicCommand decode(final byte[] payload) {
            return whole("a command", ByteSource.of(payload), in -> switch (takeByte(in)) {
                case PUBLISH -> {
                    final long roomBytes = takeLong(in);
                    yield new TopicCommand.Publish(takeBytes(in), takeBytes(in), roomBytes);
                }
                case CONFIGURE -> new TopicCommand.Configure(takeRetention(in));
                case TICK -> new TopicCommand.Tick(takeLong(in));
                case FIND_END -> new TopicCommand.FindEnd();
                default -> throw new IllegalArgumentException("its kind is unknown");
            });
        }
    };

    static final PayloadCodec<TopicResult> RESULTS = new PayloadCodec<>() {
        @Override
        public byte[] encode(final TopicResult result) {
            if (result instanceof TopicResult.Accepted accepted) {
                return put(begin(ACCEPTED, PLACE_BYTES), accepted.end()).array();
            }
            return result instanceof TopicResult.Full full
                    ? begin(FULL, 2 * Long.BYTES)
                            .putLong(full.bytes())
                            .putLong(full.limitBytes())
                            .array()
                    : new byte[] {IGNORED};
        }

        @Override
        public TopicResult decode(final byte[] payload) {
            return whole("a result", ByteSource.of(payload), in -> switch (takeByte(in)) {
                case ACCEPTED -> new TopicResult.Accepted(takePlace(in));
                case FULL -> new TopicResult.Full(takeLong(in), takeLong(in));
                case IGNORED -> new TopicResult.Ignored();
                default -> throw new IllegalArgumentException("its kind is unknown");
            });
        }
    };

    static final StreamingCodec<TopicState> STATES = new StreamingCodec<>() {
        @Override
        public ByteSource write(final TopicState state) {
            final Iterator<StoredEvent> events = state.log().events().values().iterator();
            return ByteSource.of(headOf(state))
                    .followedBy(ByteSource.of(Math.toIntExact(estimatedBytes(state)), () -> bytesOf(events.next())));
        }

        @Override
        public TopicState read(final ByteSource bytes) {
            return whole("the state", bytes, TopicCodecs::takeState);
        }

        /** Exactly the length of the events. */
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

    private static ByteBuffer headOf(final TopicState state) {
        final EventLog log = state.log();
        final int places = 3 + log.breaks().size();
        final ByteBuffer out =
                begin(FORMAT, 1 + RETENTION_BYTES + 2 * (Long.BYTES + Integer.BYTES) + places * PLACE_BYTES);
        out.put((byte) (state.configured().isPresent() ? 1 : 0));
        put(out, state.retention()).putLong(state.tick());
        put(out, state.agreedAt());
        put(out, state.last());
        put(out, log.floor()).putLong(log.removed()).putInt(log.breaks().size());
        log.breaks().forEach(place -> put(out, place));
        return out.putInt(log.events().size()).flip();
    }

    private static byte[] bytesOf(final StoredEvent event) {
        final ByteBuffer out = ByteBuffer.allocate(
                EVENT_BYTES + event.key().length() + event.value().length());
        put(out, event.place());
        put(out, event.key());
        return put(out, event.value()).putLong(event.tick()).array();
    }

    private static TopicState takeState(final ByteSource in) {
        require(takeByte(in) == FORMAT, "its format is unknown");
        final boolean isConfigured = takeByte(in) != 0;
        final Retention retention = takeRetention(in);
        final long tick = takeLong(in);
        final Place agreedAt = takePlace(in);
        final Place last = takePlace(in);
        final EventLog log = takeLog(in, last);
        return new TopicState(log, isConfigured ? Optional.of(retention) : Optional.empty(), tick, agreedAt, last);
    }

    private static EventLog takeLog(final ByteSource in, final Place last) {
        final Place floor = takePlace(in);
        require(floor.compareTo(last) <= 0, "it begins after its end");
        final long removed = takeLong(in);
        TreePSet<Place> breaks = TreePSet.empty();
        for (int left = in.takeInt(); left != 0; left--) {
            breaks = breaks.plus(takePlaceWithin(in, floor, last));
        }
        EventLog log = EventLog.after(floor, removed, breaks);
        Place place = floor;
        for (int left = in.takeInt(); left != 0; left--) {
            place = takePlaceWithin(in, place, last);
            require(!breaks.contains(place), "an event has the place of a break");
            log = log.plus(new StoredEvent(place, takeBytes(in), takeBytes(in), takeLong(in)));
        }
        return log;
    }

    private static <T> T whole(final String what, final ByteSource in, final Function<ByteSource, T> take) {
        try {
            final T taken = take.apply(in);
            require(in.remainingBytes() == 0, "it is too long");
            return taken;
        } catch (final BufferUnderflowException e) {
            throw new UnreadableMessageException(what + " of a topic is cut short", e);
        } catch (final IllegalArgumentException e) {
            throw new UnreadableMessageException(what + " of a topic cannot be read: " + e.getMessage(), e);
        }
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    private static ByteBuffer begin(final byte kind, final int length) {
        return ByteBuffer.allocate(1 + length).put(kind);
    }

    private static ByteBuffer put(final ByteBuffer out, final Bytes bytes) {
        return out.putInt(bytes.length()).put(bytes.content());
    }

    private static ByteBuffer put(final ByteBuffer out, final Place place) {
        return out.putLong(place.life()).putLong(place.index());
    }

    private static ByteBuffer put(final ByteBuffer out, final Retention retention) {
        return out.putInt(retention.events()).putLong(retention.bytes()).putInt(retention.ageTicks());
    }

    private static byte takeByte(final ByteSource in) {
        return in.take(1)[0];
    }

    private static long takeLong(final ByteSource in) {
        return ByteBuffer.wrap(in.take(Long.BYTES)).getLong();
    }

    private static Bytes takeBytes(final ByteSource in) {
        return Bytes.of(in.take(in.takeInt()));
    }

    private static Place takePlace(final ByteSource in) {
        return new Place(takeLong(in), takeLong(in));
    }

    private static Place takePlaceWithin(final ByteSource in, final Place after, final Place last) {
        final Place place = takePlace(in);
        require(place.compareTo(after) > 0 && place.compareTo(last) <= 0, "its places are out of order");
        return place;
    }

    private static Retention takeRetention(final ByteSource in) {
        return new Retention(in.takeInt(), takeLong(in), in.takeInt());
    }
}
