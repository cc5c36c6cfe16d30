/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.map.core.Outbox;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Extras;
import io.totemic.map.data.Message;
import io.totemic.map.data.RangeCondition;
import io.totemic.map.data.Serial;
import io.totemic.map.data.Span;
import io.totemic.protocol.ByteSource;
import io.totemic.replicated.Place;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.pcollections.TreePMap;

/**
 * The parts of {@link MapCodecs} that only transactions need. Text is UTF-16, so that its length is known beforehand.
 *
 * <pre>
 * optional  length i32 or -1, content
 * text      as optional, of characters
 * span      prefix, after and through as optionals
 * range     span, count i32, newest version or zeros
 * message   kind u8, recipient text, key text, value optional, delay i32, has an instant u8, instant i64, context text
 * extras    number i32, ranges, number i32, messages
 * serial    version, index i32
 * letter    length i32, serial, carrier i32, message
 * outbox    number i32, letters
 * </pre>
 */
final class TransactionCodecs {
    private static final int RANGE_BYTES = Integer.BYTES + 2 * Long.BYTES;
    private static final int LETTER_BYTES = Serial.BYTES + 2 * Integer.BYTES;
    private static final List<Message.Kind> KINDS = List.of(Message.Kind.JOB, Message.Kind.EVENT);

    private TransactionCodecs() {}

    static long lengthOf(final Extras extras) {
        return 2L * Integer.BYTES
                + extras.ranges().stream()
                        .mapToLong(range -> RANGE_BYTES + lengthOf(range.span()))
                        .sum()
                + extras.messages().stream()
                        .mapToLong(TransactionCodecs::lengthOf)
                        .sum();
    }

    static void put(final ByteBuffer buffer, final Extras extras) {
        buffer.putInt(extras.ranges().size());
        for (final RangeCondition range : extras.ranges()) {
            put(buffer, range.span());
            MapCodecs.putVersion(buffer.putInt(range.count()), Objects.requireNonNullElse(range.newest(), Place.NONE));
        }
        buffer.putInt(extras.messages().size());
        extras.messages().forEach(message -> put(buffer, message));
    }

    static Extras getExtras(final ByteBuffer buffer) {
        return new Extras(getAll(buffer, TransactionCodecs::getRange), getAll(buffer, TransactionCodecs::getMessage));
    }

    static <T> List<T> getAll(final ByteBuffer buffer, final Function<ByteBuffer, T> get) {
        final List<T> all = new ArrayList<>();
        for (int left = buffer.getInt(); left > 0; left--) {
            all.add(get.apply(buffer));
        }
        return all;
    }

    private static RangeCondition getRange(final ByteBuffer buffer) {
        final Span span = getSpan(buffer);
        final int count = buffer.getInt();
        final Place newest = MapCodecs.getVersion(buffer);
        return new RangeCondition(span, count, newest.equals(Place.NONE) ? null : newest);
    }

    static long lengthOf(final Span span) {
        return 3L * Integer.BYTES + span.bytes();
    }

    static void put(final ByteBuffer buffer, final Span span) {
        putOptional(buffer, span.prefix());
        putOptional(buffer, span.after());
        putOptional(buffer, span.through());
    }

    static Span getSpan(final ByteBuffer buffer) {
        return new Span(MapCodecs.getBytes(buffer), getOptional(buffer), getOptional(buffer));
    }

    private static long lengthOf(final Message message) {
        return 2L
                + 2 * Integer.BYTES
                + Long.BYTES
                + message.value().length()
                + lengthOf(message.recipient())
                + lengthOf(message.key())
                + lengthOf(message.context());
    }

    private static void put(final ByteBuffer buffer, final Message message) {
        buffer.put((byte) KINDS.indexOf(message.kind()));
        put(buffer, message.recipient());
        put(buffer, message.key());
        putOptional(buffer, message.value());
        buffer.putInt(message.delayS())
                .put((byte) (message.atMs() == null ? 0 : 1))
                .putLong(message.atMs() == null ? 0 : message.atMs());
        put(buffer, message.context());
    }

    private static Message getMessage(final ByteBuffer buffer) {
        final Message.Kind kind = KINDS.get(buffer.get());
        final String recipient = getText(buffer);
        final String key = kind == Message.Kind.JOB && isAbsent(buffer) ? null : getText(buffer);
        final Bytes value = MapCodecs.getBytes(buffer);
        final int delayS = buffer.getInt();
        final boolean hasInstant = buffer.get() != 0;
        final long atMs = buffer.getLong();
        return new Message(kind, recipient, key, value, delayS, hasInstant ? atMs : null, getText(buffer));
    }

    static ByteSource write(final Outbox outbox) {
        final Iterator<Outbox.Letter> letters = outbox.letters().iterator();
        final long length = outbox.letters()
                .mapToLong(letter -> LETTER_BYTES + lengthOf(letter.message()))
                .sum();
        return ByteSource.of(ByteBuffer.allocate(Integer.BYTES)
                        .putInt(Math.toIntExact(outbox.size()))
                        .array())
                .followedBy(ByteSource.of(Math.toIntExact(length), () -> bytesOf(letters.next())));
    }

    private static byte[] bytesOf(final Outbox.Letter letter) {
        final int length = Math.toIntExact(LETTER_BYTES + lengthOf(letter.message()));
        final ByteBuffer buffer = ByteBuffer.allocate(length).putInt(length - Integer.BYTES);
        put(letter.serial().putInto(buffer).putInt(letter.carrier()), letter.message());
        return buffer.array();
    }

    static Outbox readOutbox(final ByteSource bytes) {
        Outbox outbox = Outbox.EMPTY;
        for (int left = bytes.takeInt(); left > 0; left--) {
            final ByteBuffer buffer = ByteBuffer.wrap(bytes.take(bytes.takeInt()));
            final Serial serial = Serial.takeFrom(buffer);
            final int carrier = buffer.getInt();
            final Message message = getMessage(buffer);
            if (outbox.byRecipient()
                    .getOrDefault(message.group(), TreePMap.empty())
                    .containsKey(serial)) {
                throw new IllegalArgumentException("it has a message twice");
            }
            outbox = outbox.plus(new Outbox.Letter(serial, message, carrier));
        }
        return outbox;
    }

    static long lengthOf(final String text) {
        return Integer.BYTES + (text == null ? 0 : 2L * text.length());
    }

    static void put(final ByteBuffer buffer, final String text) {
        buffer.putInt(text == null ? -1 : 2 * text.length());
        Objects.toString(text, "").chars().forEach(each -> buffer.putChar((char) each));
    }

    static String getText(final ByteBuffer buffer) {
        return ByteBuffer.wrap(MapCodecs.getBytes(buffer).content())
                .asCharBuffer()
                .toString();
    }

    private static void putOptional(final ByteBuffer buffer, final Bytes bytes) {
        if (bytes == null) {
            buffer.putInt(-1);
        } else {
            MapCodecs.putBytes(buffer, bytes);
        }
    }

    private static Bytes getOptional(final ByteBuffer buffer) {
        return isAbsent(buffer) ? null : MapCodecs.getBytes(buffer);
    }

    /** Takes the mark of an absent field, if that is next. */
    private static boolean isAbsent(final ByteBuffer buffer) {
        if (buffer.mark().getInt() == -1) {
            return true;
        }
        buffer.reset();
        return false;
    }
}
