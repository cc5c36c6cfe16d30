/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.util.Locale;

/**
 * The Aeron channel of each stream, with every parameter that this link relies on. Their addresses are not real:
 * {@link LinkPort} decides where frames come from and go to, and all streams share one channel in and one out.
 */
final class ChannelNames {

    private static final String IN = "aeron:udp?endpoint=127.0.0.1:1";
    private static final String OUT = "aeron:udp?control=127.0.0.1:2|control-mode=manual|fc=max";

    private final AeronLinkSettings settings;

    ChannelNames(final AeronLinkSettings settings) {
        this.settings = settings;
    }

    /** For all incoming streams: the window is that of the channel, so they must name the same one. */
    String incoming() {
        return String.format(
                Locale.ROOT,
                IN + "|reliable=false|sparse=true|rcv-wnd=%d|so-rcvbuf=%d",
                settings.receiveWindowBytes(),
                settings.receiveBufferBytes());
    }

    /** For the stream to a peer. */
    String outgoing() {
        return outgoing(settings.smallMtuBytes(), settings.smallTermBytes());
    }

    /** For the stream to all peers; Aeron hands over as much at once as a socket accepts. */
    String outgoingData() {
        return outgoing(AeronLinkSettings.MAX_AERON_MTU_BYTES, settings.dataTermBytes());
    }

    private String outgoing(final int mtuBytes, final int termBytes) {
        return String.format(
                Locale.ROOT,
                OUT + "|mtu=%d|term-length=%d|sparse=true|linger=0|so-sndbuf=%d",
                mtuBytes,
                termBytes,
                settings.sendBufferBytes());
    }
}
