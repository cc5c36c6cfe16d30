/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.watchdog;

import io.totemic.config.ResourcesConfig.Gauge;
import io.totemic.daemon.watchdog.core.ResourceWatch;
import io.totemic.ipc.linux.HostPower;
import java.io.IOException;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

/** All that the watchdog service reads and changes. A test must never reach the real device or the real power. */
interface WatchedHost {
    /**
     * Completes when the ring loop and the loop of the clients have each answered, with the keys below
     * {@code resources.process.} in the configuration map.
     */
    CompletionStage<SortedMap<String, String>> askLoops();

    OptionalDouble read(Gauge gauge);

    /** Shows a measurement in the configuration map. */
    void publish(ResourceWatch.Measured measurement);

    /** Opens and arms a device, and returns its timeout in seconds; 0 if that is unknown. */
    int arm(String device, int timeoutSeconds) throws IOException;

    /** Whether the armed device resets the host also if the daemon crashes. */
    boolean staysArmedAfterCrash();

    void feed() throws IOException;

    void disarm();

    void power(HostPower power) throws IOException;
}
