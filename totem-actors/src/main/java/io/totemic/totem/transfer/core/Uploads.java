/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.transfer.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.message.Fetch;
import io.totemic.protocol.message.Segment;
import io.totemic.protocol.message.TransferId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The transfers that this node offers. It only answers: the target sets the pace, and asks again for what was lost.
 *
 * <pre>
 * upload   offer  append                    fetch                    fetch that is done, or silence
 * absent   open   -                         answers that it is gone  -
 * open     -      tells a target that waits sends, and wants more    absent
 * </pre>
 */
public final class Uploads {

    /** Longer than {@link Downloads#PATIENCE_NS}, so that no target counts on an upload that has been dropped. */
    static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(15);

    /** A question for the length is answered with so many bytes too. They are all of most transfers. */
    static final int FIRST_BYTES = 1024;

    /** Bytes are made ahead of the requests, at least and at most so many. */
    private static final int LEAD_BYTES_MIN = 64 * 1024;

    private static final int LEAD_BYTES_MAX = Window.BYTES_MAX;

    private static final byte[] NO_BYTES = {};

    private static final class Upload {
        /** By offset, from the first one that the target may lack. */
        private final TreeMap<Integer, byte[]> chunks = new TreeMap<>();

        private int readyBytes;
        private int totalBytes = Segment.UNKNOWN;
        private int haveBytes;
        private int sentBytes;
        private boolean isFetched;
        private boolean isWanting;
        private long heardNs;
    }

    private final Map<TransferId, Upload> uploads = new LinkedHashMap<>();

    /** Opens an upload without bytes. */
    public void onOffer(final TransferId id, final long nowNs) {
        uploads.computeIfAbsent(id, _ -> new Upload()).heardNs = nowNs;
    }

    /** Adds bytes, unless the upload is over. */
    public void onAppend(
            final TransferId id, final byte[] bytes, final int totalBytes, final Effects<TransferEffect> out) {
        final Upload upload = uploads.get(id);
        if (upload == null) {
            return;
        }
        final boolean isAwaited = upload.isFetched && upload.sentBytes == upload.readyBytes;
        if (bytes.length > 0) {
            upload.chunks.put(upload.readyBytes, bytes);
        }
        upload.readyBytes += bytes.length;
        upload.totalBytes = totalBytes;
        upload.isWanting = false;
        if (isAwaited) {
            send(id, upload, 0, 0, NO_BYTES, out);
        }
        wantMore(id, upload, out);
    }

    /** Forgets an upload. */
    public void onWithdraw(final TransferId id) {
        uploads.remove(id);
    }

    /** Answers a target, with at most {@code segmentBytes} in each frame. */
    public void onFetch(
            final Fetch fetch, final int segmentBytes, final long nowNs, final Effects<TransferEffect> out) {
        final TransferId id = fetch.id();
        final Upload upload = uploads.get(id);
        if (fetch.haveBytes() == Fetch.DONE) {
            end(id, out);
        } else if (upload == null) {
            out.add(new TransferEffect.Send(
                    id.target(), new Segment(id, fetch.number(), 0, Segment.UNKNOWN, Segment.UNKNOWN, NO_BYTES)));
        } else {
            upload.heardNs = nowNs;
            upload.isFetched = true;
            upload.haveBytes = Math.clamp(fetch.haveBytes(), upload.haveBytes, upload.readyBytes);
            final Integer needed = upload.chunks.floorKey(upload.haveBytes);
            upload.chunks.headMap(needed == null ? 0 : needed).clear();
            answer(fetch, upload, segmentBytes, out);
            wantMore(id, upload, out);
        }
    }

    private static void answer(
            final Fetch fetch, final Upload upload, final int segmentBytes, final Effects<TransferEffect> out) {
        final long length = fetch.length() == 0 ? Math.min(FIRST_BYTES, segmentBytes) : fetch.length();
        int at = Math.clamp(fetch.offset(), upload.haveBytes, upload.readyBytes);
        final int end = Math.clamp(fetch.offset() + length, at, upload.readyBytes);
        upload.sentBytes = Math.max(upload.sentBytes, end);
        do {
            final byte[] bytes = new byte[Math.min(segmentBytes, end - at)];
            for (int filled = 0; filled < bytes.length; ) {
                final Map.Entry<Integer, byte[]> chunk = upload.chunks.floorEntry(at + filled);
                final int from = at + filled - chunk.getKey();
                final int part = Math.min(bytes.length - filled, chunk.getValue().length - from);
                System.arraycopy(chunk.getValue(), from, bytes, filled, part);
                filled += part;
            }
            send(fetch.id(), upload, fetch.number(), at, bytes, out);
            at += bytes.length;
        } while (at < end);
    }

    private static void send(
            final TransferId id,
            final Upload upload,
            final int number,
            final int offset,
            final byte[] bytes,
            final Effects<TransferEffect> out) {
        out.add(new TransferEffect.Send(
                id.target(), new Segment(id, number, offset, upload.readyBytes, upload.totalBytes, bytes)));
    }

    /** The target asks only for what it knows to be ready, and the maker needs time, so it must be well ahead. */
    private static void wantMore(final TransferId id, final Upload upload, final Effects<TransferEffect> out) {
        final int leadBytes = Math.clamp(4L * (upload.sentBytes - upload.haveBytes), LEAD_BYTES_MIN, LEAD_BYTES_MAX);
        final int lackingBytes = leadBytes - (upload.readyBytes - upload.sentBytes);
        if (upload.isFetched && !upload.isWanting && upload.readyBytes != upload.totalBytes && lackingBytes > 0) {
            upload.isWanting = true;
            out.add(new TransferEffect.Want(id, lackingBytes));
        }
    }

    private void end(final TransferId id, final Effects<TransferEffect> out) {
        if (uploads.remove(id) != null) {
            out.add(new TransferEffect.Ended(id));
        }
    }

    /** Ends the uploads whose targets have been silent for too long. */
    public void onTime(final long nowNs, final Effects<TransferEffect> out) {
        for (final TransferId id : List.copyOf(uploads.keySet())) {
            if (nowNs - uploads.get(id).heardNs >= PATIENCE_NS) {
                end(id, out);
            }
        }
    }

    /** Whether {@link #onTime} has nothing to watch. */
    public boolean isEmpty() {
        return uploads.isEmpty();
    }
}
