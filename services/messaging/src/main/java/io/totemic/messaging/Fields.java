/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.messaging;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * What the codecs of queues and topics have in common. Numbers are big-endian.
 *
 * <pre>
 * bytes  length i32, content
 * place  life i64, index i64
 * list   number i32, items
 * </pre>
 */
@InternalApi
public final class Fields {

    public interface Writing<T> {
        void write(T value, DataOutputStream out) throws IOException;
    }

    public interface Reading<T> {
        T read(DataInputStream in) throws IOException;
    }

    private Fields() {}

    /** {@code owner}, such as "a queue", is for the message about bytes that cannot be read. */
    public static <T> PayloadCodec<T> codec(final String owner, final Writing<T> writing, final Reading<T> reading) {
        return new PayloadCodec<>() {
            @Override
            public byte[] encode(final T value) {
                return bytesOf(value, writing);
            }

            @Override
            public T decode(final byte[] payload) {
                return read(owner, new ByteArrayInputStream(payload), reading);
            }
        };
    }

    public static <T> byte[] bytesOf(final T value, final Writing<T> writing) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            writing.write(value, new DataOutputStream(bytes));
        } catch (final IOException tooLong) {
            throw new IllegalArgumentException("a text is too long", tooLong);
        }
        return bytes.toByteArray();
    }

    /** The stream must tell exactly how many bytes are {@code available()}. */
    public static <T> T read(final String owner, final InputStream in, final Reading<T> reading) {
        try {
            return reading.read(new DataInputStream(in));
        } catch (final IOException | IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new UnreadableMessageException("these bytes are not of " + owner + ": " + e, e);
        }
    }

    public static void require(final boolean holds, final String otherwise) throws IOException {
        if (!holds) {
            throw new IOException(otherwise);
        }
    }

    public static <T> void writeList(final Collection<T> items, final Writing<T> writing, final DataOutputStream out)
            throws IOException {
        out.writeInt(items.size());
        for (final T item : items) {
            writing.write(item, out);
        }
    }

    public static <T> List<T> readList(final DataInputStream in, final Reading<T> reading) throws IOException {
        final List<T> items = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            items.add(reading.read(in));
        }
        return items;
    }

    public static void writeBytes(final Bytes bytes, final DataOutputStream out) throws IOException {
        out.writeInt(bytes.length());
        out.write(bytes.content());
    }

    public static Bytes readBytes(final DataInputStream in) throws IOException {
        final int length = in.readInt();
        require(length >= 0 && length <= in.available(), "a value is cut off");
        final byte[] bytes = new byte[length];
        in.readFully(bytes);
        return Bytes.of(bytes);
    }

    public static void writePlace(final Place place, final DataOutputStream out) throws IOException {
        out.writeLong(place.life());
        out.writeLong(place.index());
    }

    public static Place readPlace(final DataInputStream in) throws IOException {
        return new Place(in.readLong(), in.readLong());
    }
}
