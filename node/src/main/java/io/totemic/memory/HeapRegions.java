/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/** The regions of this JVM's heap; see {@link io.totemic.memory.core.Padding}. */
final class HeapRegions {
    /** Their size; 0 unless the collector is G1. Looked up when the first state is opened. */
    static final long BYTES = lookUp();

    private HeapRegions() {}

    private static long lookUp() {
        try {
            final HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            return jvm != null
                            && Boolean.parseBoolean(jvm.getVMOption("UseG1GC").getValue())
                    ? Long.parseLong(jvm.getVMOption("G1HeapRegionSize").getValue())
                    : 0;
        } catch (final IllegalArgumentException | LinkageError anotherJvm) {
            return 0;
        }
    }
}
