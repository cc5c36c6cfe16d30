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
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The transfers that this node fetches from one source. They share one {@link Window}, and take turns, so a short one
 * does not wait for a long one.
 *
 * <pre>
 * download  start   segment                  last segment  "gone"               silence  cancel
 * absent    asking  -                        -             -                    -        -
 * asking    -       fetching                 complete      asks again           lost     absent
 * fetching  -       passes on, asks for more complete      lost, if it is news  lost     absent
 * </pre>
 */
public final class Downloads {

    /** How often {@link #onTime} must be called while there is a download. */
    public static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** A transfer outlasts an outage of this length. */
    static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);

    /** Each request takes at least this much of the window. */
    private static final int REQUEST_BYTES_MIN = 2 * Uploads.FIRST_BYTES;

    /** A lost request then shows by the answers to later ones. */
    private static final int REQUESTS_IN_WINDOW = 8;

    private record Request(Download download, Download.Range range, long sentNs) {

        int costBytes() {
            return Math.max(REQUEST_BYTES_MIN, range.end() - range.offset());
        }
    }

    private final Window window = new Window();

    /** In the order of their turns. */
    private final LinkedHashMap<TransferId, Download> downloads = new LinkedHashMap<>();

    private final TreeMap<Integer, Request> requests = new TreeMap<>();
    private int requestedBytes;
    private int lastNumber;
    private int lastAnswered;

    /** Begins a download. */
    public void onStart(final TransferId id, final long nowNs, final Effects<TransferEffect> out) {
        downloads.putIfAbsent(id, new Download(id, nowNs));
        request(nowNs, out);
    }

    /** Ends a download, and tells its source. */
    public void onCancel(final TransferId id, final Effects<TransferEffect> out) {
        if (downloads.remove(id) != null) {
            out.add(new TransferEffect.Send(id.source(), Fetch.done(id)));
        }
    }

    /** Takes a segment in, and asks for more. */
    public void onSegment(final Segment segment, final long nowNs, final Effects<TransferEffect> out) {
        final Download download = downloads.get(segment.id());
        if (download != null && segment.readyBytes() != Segment.UNKNOWN) {
            download.onSegment(segment, lastNumber, nowNs);
            download.deliver(nowNs, out);
            if (download.isComplete()) {
                onCancel(download.id, out);
            }
        } else if (download != null && download.isForgottenAt(segment.number())) {
            lose(download, out);
        }
        final Request request = requests.get(segment.number());
        if (request != null
                && request.download.id.equals(segment.id())
                && (download == null || download.lacking(request.range) == null)) {
            lastAnswered = Math.max(lastAnswered, segment.number());
            window.onAnswered(request.sentNs, nowNs);
            close(segment.number(), nowNs);
        }
        giveUpOverdue(nowNs);
        request(nowNs, out);
    }

    /** Asks again for what is overdue, and gives up the downloads whose source is silent. */
    public void onTime(final long nowNs, final Effects<TransferEffect> out) {
        for (final Download download : List.copyOf(downloads.values())) {
            download.deliver(nowNs, out);
            if (nowNs - download.heardNs() >= PATIENCE_NS) {
                lose(download, out);
            }
        }
        giveUpOverdue(nowNs);
        request(nowNs, out);
    }

    private void lose(final Download download, final Effects<TransferEffect> out) {
        onCancel(download.id, out);
        out.add(new TransferEffect.Lost(download.id));
    }

    private void giveUpOverdue(final long nowNs) {
        boolean isSilent = false;
        while (!requests.isEmpty()) {
            final int number = requests.firstKey();
            final boolean isOvertaken = number < lastAnswered;
            if (nowNs - requests.get(number).sentNs <= window.timeoutNs(isOvertaken)) {
                break;
            }
            window.onLoss();
            isSilent |= !isOvertaken;
            close(number, nowNs);
        }
        if (isSilent) {
            window.onSilence();
        }
    }

    private void close(final int number, final long nowNs) {
        final Request request = requests.remove(number);
        requestedBytes -= request.costBytes();
        request.download.onOver(request.range, nowNs);
    }

    private void request(final long nowNs, final Effects<TransferEffect> out) {
        final int mostBytes = Math.min(window.bytes() / REQUESTS_IN_WINDOW, Fetch.LENGTH_MAX);
        for (int idle = 0; idle < downloads.size(); ) {
            if (requestedBytes + mostBytes > window.bytes()) {
                window.onFull();
                return;
            }
            final Download download = downloads.firstEntry().getValue();
            downloads.putLast(download.id, download);
            final Download.Range range = download.next(mostBytes, nowNs);
            idle = range == null ? idle + 1 : 0;
            if (range != null) {
                final Request request = new Request(download, range, nowNs);
                requests.put(++lastNumber, request);
                requestedBytes += request.costBytes();
                final int length = range.end() - range.offset();
                out.add(new TransferEffect.Send(
                        download.id.source(),
                        new Fetch(download.id, lastNumber, download.haveBytes(), range.offset(), length)));
            }
        }
    }

    /** Whether nothing is fetched any more. */
    public boolean isEmpty() {
        return downloads.isEmpty();
    }
}
