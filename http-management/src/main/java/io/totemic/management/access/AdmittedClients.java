/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import io.totemic.gateway.Rights;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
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

    private record Sighting(Rights rights, long atNs) {}

    private record Reading(Map<String, Sighting> byToken, long atNs) {}

    private final Supplier<Map<String, Rights>> file;
    private final LongSupplier clockNs;
    private volatile Reading last;

    AdmittedClients(final Supplier<Map<String, Rights>> file, final LongSupplier clockNs) {
        this.file = file;
        this.clockNs = clockNs;
        last = new Reading(Map.of(), clockNs.getAsLong());
    }

    Optional<Rights> rightsOf(final byte[] given) {
        final long nowNs = clockNs.getAsLong();
        final Reading known = last;
        final Optional<Rights> rights =
                nowNs - known.atNs < READ_EVERY_NS ? find(known, given, nowNs) : Optional.empty();
        return rights.or(() -> find(readSince(nowNs), given, nowNs));
    }

    /** Requests that have waited for each other share one reading. */
    private synchronized Reading readSince(final long askedAtNs) {
        if (last.atNs - askedAtNs <= 0) {
            final long nowNs = clockNs.getAsLong();
            final Map<String, Sighting> all = new HashMap<>(last.byToken);
            all.values().removeIf(seen -> nowNs - seen.atNs >= COUNTS_NS);
            file.get().forEach((token, rights) -> all.put(token, new Sighting(rights, nowNs)));
            last = new Reading(all, nowNs);
        }
        return last;
    }

    private static Optional<Rights> find(final Reading reading, final byte[] given, final long nowNs) {
        return reading.byToken.entrySet().stream()
                .filter(each -> Credentials.isSame(given, each.getKey()) && nowNs - each.getValue().atNs < COUNTS_NS)
                .map(each -> each.getValue().rights)
                .findFirst();
    }
}
