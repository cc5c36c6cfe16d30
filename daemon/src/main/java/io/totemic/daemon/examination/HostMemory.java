/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.examination;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * The memory that this process may use, and its heap.
 *
 * @param limitMib that of its control group, or else all memory of the host
 * @param isOfHost whether it is the latter
 * @param availableMib what the host could still give; empty if it does not say
 */
record HostMemory(long limitMib, boolean isOfHost, OptionalLong availableMib, long heapMib, Origin heapOrigin) {

    /** Who has chosen the heap. The launcher and the daemon say so in {@link #ORIGIN_PROPERTY}. */
    enum Origin {
        DEFAULT,
        FITTED,
        GIVEN
    }

    static final String ORIGIN_PROPERTY = "io.totemic.heap";

    /** The JVM finds the limit, in control groups of either version and in those above them. */
    static HostMemory ofThisProcess() {
        final long limitMib =
                ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getTotalMemorySize() >> 20;
        final long hostMib = ofKernel("MemTotal:").orElse(limitMib);
        // Runtime.maxMemory() leaves out a survivor space.
        final String heapBytes = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("MaxHeapSize")
                .getValue();
        return new HostMemory(
                Math.min(limitMib, hostMib),
                limitMib >= hostMib,
                ofKernel("MemAvailable:"),
                Long.parseLong(heapBytes) >> 20,
                Origin.valueOf(System.getProperty(ORIGIN_PROPERTY, Origin.GIVEN.name())));
    }

    private static OptionalLong ofKernel(final String figure) {
        try {
            return Files.readAllLines(Path.of("/proc/meminfo")).stream()
                    .filter(line -> line.startsWith(figure))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) >> 10)
                    .findFirst();
        } catch (final IOException otherSystem) {
            return OptionalLong.empty();
        }
    }
}
