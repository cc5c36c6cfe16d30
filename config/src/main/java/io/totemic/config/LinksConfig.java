/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The links of a cluster, and how they are used.
 *
 * @param all in the order of their numbers
 */
public record LinksConfig(LinkMode mode, List<LinkConfig> all) {
    public LinksConfig {
        Objects.requireNonNull(mode, "mode");
        all = all.stream().sorted(Comparator.comparingInt(LinkConfig::number)).toList();
    }

    /** A single link. */
    public static LinksConfig of(final int number, final int port) {
        return new LinksConfig(LinkMode.PASSIVE, List.of(LinkConfig.of(number, port)));
    }

    /** The link with that number; empty if there is none. */
    public Optional<LinkConfig> find(final int number) {
        return all.stream().filter(link -> link.number() == number).findFirst();
    }

    /** The numbers of the links, in ascending order. */
    public List<Integer> numbers() {
        return all.stream().map(LinkConfig::number).toList();
    }

    /** Whether there are several. */
    public boolean isRedundant() {
        return all.size() > 1;
    }

    /**
     * These links, with the ports that they have in {@code running}. If none of them is there, the first replaces the
     * first and takes its port.
     */
    LinksConfig withPortsOf(final LinksConfig running) {
        final List<LinkConfig> kept = new ArrayList<>(all);
        kept.replaceAll(
                link -> link.withPort(running.find(link.number()).orElse(link).port()));
        if (Collections.disjoint(numbers(), running.numbers())) {
            kept.set(0, kept.get(0).withPort(running.all.get(0).port()));
        }
        return new LinksConfig(mode, kept);
    }
}
