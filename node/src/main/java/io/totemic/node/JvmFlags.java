/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.annotation.InternalApi;
import io.totemic.log.NodeLoggers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;

/** Names the JVM flags that a node needs, or should have. */
@InternalApi
public final class JvmFlags {
    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");

    private JvmFlags() {}

    /** Throws {@code IllegalStateException} where Aeron's buffers would fail with a bare {@code IllegalAccessError}. */
    public static void check() {
        if (!Object.class.getModule().isExported("jdk.internal.misc", DirectBuffer.class.getModule())) {
            throw new IllegalStateException("Totemic needs the JVM flag"
                    + " --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED. Put it on the command line"
                    + " or into JDK_JAVA_OPTIONS; for java -jar, the line"
                    + " 'Add-Opens: java.base/jdk.internal.misc' in the manifest does the same");
        }
    }

    /** The JVM updates its counters in a mapped file while all threads are stopped, so that disk can stop them all. */
    static void adviseOnCounters() {
        final Path counters = Path.of(
                "/tmp",
                "hsperfdata_" + System.getProperty("user.name"),
                String.valueOf(ProcessHandle.current().pid()));
        try {
            if (Files.exists(counters) && !Files.getFileStore(counters).type().equals("tmpfs")) {
                MAIN.atLevel(NodeLoggers.routine())
                        .log(
                                "The JVM keeps its counters in {}, and stops if that disk hangs. The JVM flag"
                                        + " -XX:+PerfDisableSharedMem prevents that",
                                counters);
            }
        } catch (final IOException unknown) {
            MAIN.debug("The file system of {} is not known: {}", counters, unknown.toString());
        }
    }
}
