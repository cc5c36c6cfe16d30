/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.config.ResourcesConfig.Gauge;
import io.totemic.config.ResourcesConfig.Limit;
import io.totemic.config.ResourcesConfig.Recovery;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Section resources and its subsections. As in Corosync, a value that cannot be used does not keep a node from
 * starting; it gets a notice. Source: corosync.conf(5), resources.
 */
final class ResourcesSection {
    private static final String DEVICE = "watchdog_device";
    private static final String MAX = "max";
    private static final String RECOVERY = "recovery";
    private static final Pattern LIMIT = Pattern.compile("([0-9]{1,9}([.][0-9]{1,9})?) ?%?");

    private ResourcesSection() {}

    static ResourcesConfig read(final Findings findings, final ConfSection file) {
        final SectionValues values = SectionValues.in(findings, file, "resources");
        SectionValues.in(findings, file, "resources.system");
        final Optional<String> device = Optional.of(values.text(DEVICE))
                .filter(path -> !Set.of("", "off").contains(path));
        final List<Limit> limits = new ArrayList<>();
        for (final Gauge gauge : Gauge.values()) {
            limitOf(gauge, SectionValues.in(findings, file, gauge.path()), device.isPresent())
                    .ifPresent(limits::add);
        }
        return new ResourcesConfig(device, (int) within(values, "watchdog_timeout", 2, 120), limits);
    }

    private static Optional<Limit> limitOf(final Gauge gauge, final SectionValues values, final boolean hasDevice) {
        if (values.writtenKeys().isEmpty()) {
            return Optional.empty();
        }
        final Matcher max = LIMIT.matcher(values.text(MAX));
        if (!max.matches()) {
            values.notice(MAX, "must be a number; without one nothing is measured");
            return Optional.empty();
        }
        final String word = values.text(RECOVERY);
        final Recovery recovery = Recovery.of(word);
        if (recovery == Recovery.NONE && !word.equals("none")) {
            values.notice(
                    RECOVERY,
                    "is " + Place.shown(word) + ", so a failure is only logged; use watchdog, reboot or shutdown");
        } else if (recovery == Recovery.WATCHDOG && !hasDevice) {
            values.notice(RECOVERY, "needs resources.watchdog_device; without a device a failure is only logged");
        }
        return Optional.of(new Limit(
                gauge, Double.parseDouble(max.group(1)), within(values, "poll_period", 500, 120_000), recovery));
    }

    /** The value of a key, or its default if the value is out of bounds. */
    private static long within(final SectionValues values, final String key, final long min, final long max) {
        final BigInteger written = new BigInteger(values.text(key));
        if (written.compareTo(BigInteger.valueOf(min)) >= 0 && written.compareTo(BigInteger.valueOf(max)) <= 0) {
            return written.longValue();
        }
        final long usual = values.defaultOf(key);
        values.notice(key, "is " + written + ", but must be " + min + ".." + max + "; " + usual + " is used instead");
        return usual;
    }
}
