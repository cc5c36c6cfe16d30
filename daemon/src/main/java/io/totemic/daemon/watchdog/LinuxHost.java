/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.watchdog;

import io.totemic.TotemicNode;
import io.totemic.cmap.core.CmapValue;
import io.totemic.config.ResourcesConfig.Gauge;
import io.totemic.daemon.watchdog.core.ResourceWatch;
import io.totemic.ipc.ServedKeys;
import io.totemic.ipc.linux.HostPower;
import io.totemic.ipc.linux.WatchdogDevice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The host on which this daemon runs. */
final class LinuxHost implements WatchedHost {
    private final Gauges gauges = new Gauges(Path.of("/proc"));
    private final TotemicNode node;
    private final ServedKeys keys;
    private WatchdogDevice armed;

    LinuxHost(final TotemicNode node, final ServedKeys keys) {
        this.node = node;
        this.keys = keys;
    }

    @Override
    public CompletionStage<SortedMap<String, String>> askLoops() {
        // The group service runs on the ring loop, and answers in every state of the ring.
        return node.groupCounters()
                .thenCompose(answered -> keys.isServed()
                        ? keys.read(false, "resources.process.")
                        : CompletableFuture.completedFuture(new TreeMap<>()));
    }

    @Override
    public OptionalDouble read(final Gauge gauge) {
        return gauges.read(gauge);
    }

    @Override
    public void publish(final ResourceWatch.Measured measurement) {
        final String prefix = measurement.gauge().path();
        final double value = measurement.value();
        keys.publish(
                prefix + ".current",
                measurement.gauge() == Gauge.LOAD ? CmapValue.real(value) : CmapValue.u32((long) value));
        keys.publish(prefix + ".last_updated", CmapValue.u64(System.nanoTime()));
        keys.publish(prefix + ".state", CmapValue.string(measurement.isOverLimit() ? "failed" : "running"));
    }

    @Override
    public int arm(final String device, final int timeoutSeconds) throws IOException {
        try {
            armed = WatchdogDevice.arm(device);
        } catch (final LinkageError noLibrary) {
            throw new IOException("native code cannot be loaded: " + noLibrary, noLibrary);
        }
        return armed.setTimeoutSeconds(timeoutSeconds);
    }

    @Override
    public boolean staysArmedAfterCrash() {
        return armed.staysArmedAfterCrash();
    }

    @Override
    public void feed() throws IOException {
        armed.feed();
    }

    @Override
    public void disarm() {
        armed.disarm();
    }

    @Override
    public void power(final HostPower power) throws IOException {
        power.apply();
    }
}
