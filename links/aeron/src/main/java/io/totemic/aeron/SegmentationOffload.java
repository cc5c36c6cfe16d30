/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.io.IOException;
import java.nio.channels.DatagramChannel;

/**
 * Passes many datagrams to the kernel in one call, which splits them as late as it can, and receives them joined:
 * {@code UDP_SEGMENT} and {@code UDP_GRO} on Linux. Between namespaces of one machine they are never split. Without
 * offload each datagram takes a call of its own.
 *
 * @param mostSegments maximum number of datagrams in a call; 1 if there is no offload
 */
record SegmentationOffload(int mostSegments) {

    /** Sends each datagram by itself. */
    static final SegmentationOffload NONE = new SegmentationOffload(1);

    /** Kernels before 6.9 accept 64 at most. */
    private static final int MOST_SEGMENTS = 60;

    private static final int ANY_BYTES = 1024;

    /** What kernel and JVM support on this host. */
    static SegmentationOffload ofSystem() {
        try (DatagramChannel probe = DatagramChannel.open()) {
            return LinuxSocketOptions.segmentBytes(probe, ANY_BYTES) && LinuxSocketOptions.joinSegments(probe)
                    ? new SegmentationOffload(MOST_SEGMENTS)
                    : NONE;
        } catch (final IOException unknown) {
            return NONE;
        }
    }

    boolean isOn() {
        return mostSegments > 1;
    }
}
