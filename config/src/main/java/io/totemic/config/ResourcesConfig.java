/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.annotation.InternalApi;
import java.util.List;
import java.util.Optional;

/**
 * The settings of the watchdog service, which only the daemon runs. Source: corosync.conf(5), resources.
 *
 * @param device path of the watchdog device; empty if none is used
 * @param timeoutSeconds time without feeding after which the device resets the host
 * @param limits the resources of the host that are measured
 */
@InternalApi
public record ResourcesConfig(Optional<String> device, int timeoutSeconds, List<Limit> limits) {
    /** What can be measured on the host. */
    public enum Gauge {
        MEMORY_USED("memory_used"),
        LOAD("load_15min");

        private final String section;

        Gauge(final String section) {
            this.section = section;
        }

        /** Its section in the file, which is also the prefix of its keys in the configuration map. */
        public String path() {
            return "resources.system." + section;
        }
    }

    /** What the failure of a resource causes. */
    public enum Recovery {
        NONE,
        WATCHDOG,
        REBOOT,
        SHUTDOWN;

        /** The meaning of a value of the key {@code recovery}. Words that Corosync does not act on cause nothing. */
        public static Recovery of(final String word) {
            return switch (word) {
                case "watchdog", "quit" -> WATCHDOG;
                case "reboot" -> REBOOT;
                case "shutdown" -> SHUTDOWN;
                default -> NONE;
            };
        }
    }

    /** A gauge is read every {@code pollPeriodMs}, and has failed if it shows more than {@code max}. */
    public record Limit(Gauge gauge, double max, long pollPeriodMs, Recovery recovery) {}

    public ResourcesConfig {
        limits = List.copyOf(limits);
    }

    /** The settings in a valid configuration text. */
    public static ResourcesConfig of(final String text) {
        final Findings ignored = new Findings("");
        return ResourcesSection.read(ignored, new ConfReader(ignored).read(text));
    }

    /** Whether there is anything for the service to do. */
    public boolean isOn() {
        return device.isPresent() || !limits.isEmpty();
    }
}
