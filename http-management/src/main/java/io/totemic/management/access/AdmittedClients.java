/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import io.totemic.gateway.Rights;
import io.totemic.journal.ServiceMeter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The tokens that admit clients, as their file changes. Requests come too often to read it for each, so it is read once
 * a second, and whenever a token is unknown: a client may have seen the new token first. A token counts for three
 * seconds after it was last seen, because a file is empty for a moment while it is copied over, and because a client
 * that shares the file notices the change up to a second later. Safe from any thread.
 */
final class AdmittedClients {

    private static final long READ_EVERY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long COUNTS_NS = TimeUnit.SECONDS.toNanos(3);

    /** {@code lastUseMs} is shared by all sightings of one token. */
    private record Sighting(Rights rights, long atNs, AtomicLong lastUseMs) {}

    private record Reading(Map<String, Sighting> byToken, List<Sighting> inFile, long atNs) {}

    private final Supplier<Map<String, Rights>> file;
    private final LongSupplier clockNs;
    private volatile Reading last;

    AdmittedClients(final Supplier<Map<String, Rights>> file, final LongSupplier clockNs) {
        this.file = file;
        this.clockNs = clockNs;
        last = new Reading(Map.of(), List.of(), clockNs.getAsLong());
    }

    Optional<Rights> rightsOf(final byte[] given) {
        final long nowNs = clockNs.getAsLong();
        final Reading known = last;
        final Optional<Rights> rights =
                nowNs - known.atNs < READ_EVERY_NS ? find(known, given, nowNs) : Optional.empty();
        return rights.or(() -> find(readSince(nowNs), given, nowNs));
    }

    /** The tokens as the file had them at the last request. */
    List<ServiceMeter.TokenUse> uses() {
        final List<ServiceMeter.TokenUse> uses = new ArrayList<>();
        for (final Sighting seen : last.inFile) {
            uses.add(new ServiceMeter.TokenUse(uses.size() + 1, seen.rights.name(), seen.lastUseMs.get()));
        }
        return uses;
    }

    /** Requests that have waited for each other share one reading. */
    private synchronized Reading readSince(final long askedAtNs) {
        if (last.atNs - askedAtNs <= 0) {
            final long nowNs = clockNs.getAsLong();
            final Map<String, Sighting> all = new HashMap<>(last.byToken);
            all.values().removeIf(seen -> nowNs - seen.atNs >= COUNTS_NS);
            final List<Sighting> inFile = new ArrayList<>();
            file.get().forEach((token, rights) -> {
                final Sighting before = last.byToken.get(token);
                final Sighting seen = new Sighting(rights, nowNs, before == null ? new AtomicLong() : before.lastUseMs);
                all.put(token, seen);
                inFile.add(seen);
            });
            last = new Reading(all, inFile, nowNs);
        }
        return last;
    }

    private static Optional<Rights> find(final Reading reading, final byte[] given, final long nowNs) {
        final Optional<Sighting> found = reading.byToken.entrySet().stream()
                .filter(each -> Credentials.isSame(given, each.getKey()) && nowNs - each.getValue().atNs < COUNTS_NS)
                .map(Map.Entry::getValue)
                .findFirst();
        found.ifPresent(seen -> seen.lastUseMs.lazySet(System.currentTimeMillis()));
        return found.map(Sighting::rights);
    }
}
