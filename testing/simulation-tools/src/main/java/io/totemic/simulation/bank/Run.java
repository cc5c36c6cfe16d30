/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.bank;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One run of a function, up to its return, its exception, or the read that a client had yet to fetch. */
final class Run {
    final Call call;

    /** When it began, which also names it in the journal, in its values, and in its job and its event. */
    final long number;

    private final List<Access> accesses = new ArrayList<>();
    private boolean sends;

    Run(final Call call, final long number) {
        this.call = call;
        this.number = number;
    }

    Run add(final Access access) {
        accesses.add(access);
        return this;
    }

    /** It has put a job and published an event. */
    Run onSent() {
        sends = true;
        return this;
    }

    boolean sends() {
        return sends;
    }

    Stream<Access.Write> writes() {
        return accesses.stream().filter(Access.Write.class::isInstance).map(Access.Write.class::cast);
    }

    boolean hasWrites() {
        return writes().findAny().isPresent();
    }

    /** These entries after its writes. */
    SortedMap<String, Object> applyTo(final SortedMap<String, Object> entries) {
        final SortedMap<String, Object> after = new TreeMap<>(entries);
        writes().forEach(write -> write.applyTo(after));
        return after;
    }

    /** A read, and the entries on which it would have had another result. */
    record Misfit(Access.Read read, SortedMap<String, Object> entries) {
        @Override
        public String toString() {
            return "has seen " + read + " in place of " + read.partOf(entries);
        }
    }

    /** The first read that does not follow from these entries, any of the pending writes, and its own writes. */
    Optional<Misfit> misfitOn(final SortedMap<String, Object> entries, final List<Access.Write> pending) {
        SortedMap<String, Object> own = null;
        for (final Access access : accesses) {
            switch (access) {
                case Access.Write write -> {
                    own = own == null ? new TreeMap<>(entries) : own;
                    write.applyTo(own);
                }
                case Access.Read read -> {
                    final SortedMap<String, Object> seen = own == null ? entries : own;
                    if (!read.fits(seen, pending)) {
                        return Optional.of(new Misfit(read, seen));
                    }
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public String toString() {
        return "run " + number + " (" + call + ")";
    }
}
