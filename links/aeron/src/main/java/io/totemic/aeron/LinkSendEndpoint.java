/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.StatusMessageFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/** The channel that all streams of this node share: Aeron's frames are sent through the {@link LinkPort}. */
final class LinkSendEndpoint extends SendChannelEndpoint {

    private final LinkPort port;
    private DriverConductorProxy conductor;

    LinkSendEndpoint(
            final UdpChannel channel,
            final AtomicCounter status,
            final MediaDriver.Context context,
            final LinkPort port) {
        super(channel, status, context);
        this.port = port;
    }

    /**
     * Aeron needs a socket for each channel. This channel has none of its own, so it gets one that never receives
     * anything.
     */
    @Override
    public void openDatagramChannel(final AtomicCounter statusIndicator) {
        sendDatagramChannel = Placeholder.open();
        receiveDatagramChannel = sendDatagramChannel;
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer) {
        buffer.clear();
        return null;
    }

    @Override
    public int send(final ByteBuffer frames) {
        return port.send(frames);
    }

    @Override
    public int send(final ByteBuffer frames, final InetSocketAddress receiver) {
        return port.send(frames);
    }

    /**
     * Aeron has no names to resolve here. But only this method provides the conductor, which has to be notified of
     * receivers.
     */
    @Override
    public void checkForReResolution(final long nowNs, final DriverConductorProxy conductorProxy) {
        conductor = conductorProxy;
    }

    /** Handles a receiver's report that arrived at the port. */
    void onReport(
            final StatusMessageFlyweight report,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress receiver) {
        if (conductor != null) {
            onStatusMessage(report, buffer, length, receiver, conductor);
        }
    }
}
