/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import org.agrona.DirectBuffer;

/** Names the flag without which Aeron's buffers fail with a bare {@code IllegalAccessError}. */
final class JvmFlags {
    private JvmFlags() {}

    /** Throws {@code IllegalStateException} if it is missing. */
    static void check() {
        if (!Object.class.getModule().isExported("jdk.internal.misc", DirectBuffer.class.getModule())) {
            throw new IllegalStateException("Totemic needs the JVM flag"
                    + " --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED. Put it on the command line"
                    + " or into JDK_JAVA_OPTIONS; for java -jar, the line"
                    + " 'Add-Opens: java.base/jdk.internal.misc' in the manifest does the same");
        }
    }
}
