/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Drops datagrams that would make Aeron allocate memory, fail or skip positions: Aeron trusts the lengths in the
 * headers that it receives, and anyone can send to a UDP port.
 *
 * <p>Does not check the content of frames; the authentication of the envelope does that.
 */
final class GuardedReceiveEndpoint extends ReceiveChannelEndpoint {

    private static final int MAX_TERM_BYTES = 128 * 1024 * 1024;
    private static final int MAX_TERMS_AHEAD = 1 << 30;

    private final LinkPort port;
    private final LinkCounters counters;
    private final Supplier<LinkSendEndpoint> sender;
    private final DriverClock clock;
    private final LogReserve logs;
    private final EarlyRows early;
    private final DataPacketDispatcher streams;
    private final DataHeaderFlyweight data = new DataHeaderFlyweight();
    private final SetupFlyweight setup = new SetupFlyweight();
    private final StatusMessageFlyweight report = new StatusMessageFlyweight();
    private final UnsafeBuffer frames = new UnsafeBuffer();
    private final UnsafeBuffer single = new UnsafeBuffer();
    private InetSocketAddress source;

    /** Passes the reports of receivers to {@code sender}, which supplies null before there is a stream. */
    GuardedReceiveEndpoint(
            final UdpChannel channel,
            final DataPacketDispatcher dispatcher,
            final AtomicCounter status,
            final MediaDriver.Context context,
            final LinkPort port,
            final DriverClock clock,
            final Supplier<LinkSendEndpoint> sender,
            final LogReserve logs,
            final EarlyRows early) {
        super(channel, dispatcher, status, context);
        this.port = port;
        this.counters = port.counters();
        this.sender = sender;
        this.clock = clock;
        this.logs = logs;
        this.early = early;
        streams = dispatcher;
    }

    /**
     * Aeron needs a socket for each channel, but that of the node stays open when Aeron closes and opens its channels.
     */
    @Override
    public void openDatagramChannel(final AtomicCounter statusIndicator) {
        sendDatagramChannel = Placeholder.open();
        receiveDatagramChannel = sendDatagramChannel;
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer) {
        source = port.reader().receive(buffer);
        return source;
    }

    @Override
    public int sendTo(final ByteBuffer buffer, final InetSocketAddress remote) {
        return port.sendReport(buffer, remote);
    }

    @Override
    public boolean isValidFrame(final UnsafeBuffer buffer, final int length) {
        if (super.isValidFrame(buffer, length)) {
            return true;
        }
        onMalformed();
        return false;
    }

    /** Handles everything received at once: one datagram, or several that were joined. */
    @Override
    public void receiveHook(final UnsafeBuffer buffer, final int length, final InetSocketAddress from) {
        int at = 0;
        while (at < length) {
            frames.wrap(buffer, at, length - at);
            final int taken = length - at < HeaderFlyweight.MIN_HEADER_LENGTH ? 0 : take(length - at);
            if (taken == 0) {
                onMalformed();
                return;
            }
            at += taken;
        }
    }

    @Override
    public int onDataPacket(
            final DataHeaderFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress from,
            final int transportIndex) {
        return 0;
    }

    @Override
    public void onSetupMessage(
            final SetupFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress from,
            final int transportIndex) {
        // Handled in receiveHook.
    }

    @Override
    public void onRttMeasurement(
            final RttMeasurementFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress from,
            final int transportIndex) {
        // Never requested.
    }

    private void onMalformed() {
        counters.increment(LinkCounters.Counter.MALFORMED_DATAGRAMS);
        port.strangers().onUnknown(source, clock.realNs());
    }

    /** Handles the first frame, or row of data frames. Returns its length in bytes, 0 if no peer sends such a frame. */
    private int take(final int length) {
        return switch (FrameDescriptor.frameType(frames, 0)) {
            case HeaderFlyweight.HDR_TYPE_DATA, HeaderFlyweight.HDR_TYPE_PAD -> takeData(length);
            case HeaderFlyweight.HDR_TYPE_SETUP -> takeSetup(length);
            case HeaderFlyweight.HDR_TYPE_SM -> takeReport(length);
            case HeaderFlyweight.HDR_TYPE_EXT -> port.onOwnFrame(frames, length, source, clock.realNs());
            default -> passOver(length);
        };
    }

    private int takeData(final int length) {
        final int row = wellFormedBytes(frames, length);
        if (row > 0 && isOfPeer(DataHeaderFlyweight.sessionId(frames, 0), row)) {
            if (port.reader().areCopiesArriving()) {
                insertEach(row);
            } else {
                final InetSocketAddress from = source;
                early.offer(frames, row, (inOrder, bytes) -> insert(inOrder, bytes, from), clock.realNs());
            }
        }
        return row;
    }

    /** Aeron drops a whole row if it has the first frame, and each link brings the same frames in other rows. */
    private void insertEach(final int row) {
        int at = 0;
        while (at < row) {
            final int aligned = BitUtil.align(FrameDescriptor.frameLength(frames, at), FrameDescriptor.FRAME_ALIGNMENT);
            // Heartbeats and padding are a header alone, at the end of their row.
            final int bytes = aligned == 0 ? row - at : Math.min(aligned, row - at);
            single.wrap(frames, at, bytes);
            insert(single, bytes, source);
            at += bytes;
        }
    }

    private void insert(final UnsafeBuffer row, final int bytes, final InetSocketAddress from) {
        data.wrap(row);
        if (super.onDataPacket(data, row, bytes, from, 0) == 0) {
            // Aeron ignores a sender for a second after it has given up on it.
            streams.removeCoolDown(data.sessionId(), data.streamId());
            super.onDataPacket(data, row, bytes, from, 0);
        }
    }

    private int takeSetup(final int length) {
        if (length < SetupFlyweight.HEADER_LENGTH) {
            return 0;
        }
        setup.wrap(frames);
        if (!isPlausible(setup)) {
            return 0;
        }
        // Aeron would ignore a session for good if it got no log for it, whereas a dropped frame is repeated.
        if (isOfPeer(setup.sessionId(), SetupFlyweight.HEADER_LENGTH)
                && logs.provideFor(port.peerOf(setup.sessionId(), source), setup.termLength())) {
            super.onSetupMessage(setup, frames, SetupFlyweight.HEADER_LENGTH, source, 0);
        }
        return SetupFlyweight.HEADER_LENGTH;
    }

    private int takeReport(final int length) {
        final int bytes = FrameDescriptor.frameLength(frames, 0);
        if (bytes < StatusMessageFlyweight.HEADER_LENGTH || bytes > length) {
            return 0;
        }
        final LinkSendEndpoint reportedTo = sender.get();
        if (reportedTo != null) {
            report.wrap(frames);
            reportedTo.onReport(report, frames, bytes, source);
        }
        return bytes;
    }

    /** Skips other frames of Aeron, which these streams do not use. */
    private int passOver(final int length) {
        final int bytes = FrameDescriptor.frameLength(frames, 0);
        return bytes >= HeaderFlyweight.MIN_HEADER_LENGTH && bytes <= length ? bytes : 0;
    }

    private boolean isOfPeer(final int session, final int bytes) {
        final int peer = port.peerOf(session, source);
        if (peer != SessionIds.NOBODY) {
            port.onHeard(peer, source, bytes, clock.realNs());
            return true;
        }
        if (!port.sessionIds().isOwn(session)) {
            counters.increment(LinkCounters.Counter.FOREIGN_SESSIONS);
            port.strangers().onUnlisted(source, clock.realNs());
        }
        return false;
    }

    /** Whether a log can be created with these values, for one of our streams. */
    static boolean isPlausible(final SetupFlyweight setup) {
        final int termBytes = setup.termLength();
        final int mtuBytes = setup.mtuLength();
        final int ahead = setup.activeTermId() - setup.initialTermId();
        return AeronSession.isOurStream(setup.streamId())
                && termBytes >= LogBufferDescriptor.TERM_MIN_LENGTH
                && termBytes <= MAX_TERM_BYTES
                && BitUtil.isPowerOfTwo(termBytes)
                && mtuBytes >= DataHeaderFlyweight.HEADER_LENGTH
                && mtuBytes <= termBytes / 8
                && mtuBytes % FrameDescriptor.FRAME_ALIGNMENT == 0
                && setup.termOffset() >= 0
                && setup.termOffset() <= termBytes
                && setup.termOffset() % FrameDescriptor.FRAME_ALIGNMENT == 0
                && ahead >= 0
                && ahead < MAX_TERMS_AHEAD;
    }

    /**
     * Whether the buffer is a heartbeat, or consists of whole consecutive frames of one session, with padding only at
     * the end.
     */
    static boolean isWellFormed(final UnsafeBuffer buffer, final int length) {
        return length > 0 && wellFormedBytes(buffer, length) == length;
    }

    /** Length of the well-formed part at the start, in bytes; 0 if not even the first frame is well-formed. */
    static int wellFormedBytes(final UnsafeBuffer buffer, final int length) {
        if (length < DataHeaderFlyweight.HEADER_LENGTH
                || !AeronSession.isOurStream(DataHeaderFlyweight.streamId(buffer, 0))) {
            return 0;
        }
        final int termOffset = DataHeaderFlyweight.termOffset(buffer, 0);
        if (termOffset < 0
                || termOffset % FrameDescriptor.FRAME_ALIGNMENT != 0
                || termOffset > MAX_TERM_BYTES - length) {
            return 0;
        }
        if (FrameDescriptor.frameLength(buffer, 0) == 0) {
            return DataHeaderFlyweight.HEADER_LENGTH;
        }
        int at = 0;
        while (length - at >= DataHeaderFlyweight.HEADER_LENGTH && isNext(buffer, at, termOffset)) {
            final int frameBytes = FrameDescriptor.frameLength(buffer, at);
            final int type = FrameDescriptor.frameType(buffer, at);
            if (frameBytes < DataHeaderFlyweight.HEADER_LENGTH) {
                return at;
            }
            if (type == HeaderFlyweight.HDR_TYPE_PAD) {
                // Only the header of padding is sent.
                return frameBytes <= MAX_TERM_BYTES - termOffset ? at + DataHeaderFlyweight.HEADER_LENGTH : at;
            }
            final int end = at + BitUtil.align(Math.min(frameBytes, length + 1), FrameDescriptor.FRAME_ALIGNMENT);
            if (type != HeaderFlyweight.HDR_TYPE_DATA || end > length) {
                return at;
            }
            at = end;
        }
        return at;
    }

    private static boolean isNext(final UnsafeBuffer buffer, final int at, final int firstTermOffset) {
        return DataHeaderFlyweight.sessionId(buffer, at) == DataHeaderFlyweight.sessionId(buffer, 0)
                && DataHeaderFlyweight.streamId(buffer, at) == DataHeaderFlyweight.streamId(buffer, 0)
                && DataHeaderFlyweight.termId(buffer, at) == DataHeaderFlyweight.termId(buffer, 0)
                && DataHeaderFlyweight.termOffset(buffer, at) == firstTermOffset + at;
    }
}
