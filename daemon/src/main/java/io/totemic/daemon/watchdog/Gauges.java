/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.watchdog;

import io.totemic.config.ResourcesConfig.Gauge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the memory in use and the load of this host. Source: proc(5). */
record Gauges(Path proc) {
    /** The current value; empty if the kernel does not tell it. */
    OptionalDouble read(final Gauge gauge) {
        try {
            return OptionalDouble.of(
                    switch (gauge) {
                        case MEMORY_USED -> percentInUse(Files.readString(proc.resolve("meminfo")));
                        case LOAD -> number("^\\S+ \\S+ ([0-9]+[.][0-9]+)", Files.readString(proc.resolve("loadavg")));
                    });
        } catch (final IOException unknown) {
            return OptionalDouble.empty();
        }
    }

    /** Caches that the kernel would give back count as free, because a host fills them as a matter of course. */
    private static double percentInUse(final String meminfo) throws IOException {
        final double total = field("MemTotal", meminfo) + field("SwapTotal", meminfo);
        final double free = field("MemAvailable", meminfo) + field("SwapFree", meminfo);
        return Math.floor(100 * (total - free) / total);
    }

    private static double field(final String name, final String meminfo) throws IOException {
        return number("(?m)^" + name + ": *([0-9]+)", meminfo);
    }

    private static double number(final String pattern, final String text) throws IOException {
        final Matcher found = Pattern.compile(pattern).matcher(text);
        if (!found.find()) {
            throw new IOException("nothing matches " + pattern);
        }
        return Double.parseDouble(found.group(1));
    }
}
