/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The keys that a write or a function touches. In a claim, the keys are those that it will write, and the spans hold
 * what it only reads. Neither collection may be modified.
 */
public record Reach(Set<Bytes> keys, List<Span> spans) {

    public static final Reach NONE = new Reach(Set.of(), List.of());

    public static final Reach ALL = new Reach(Set.of(), List.of(Span.ALL));

    /** All replicas note each claim, and compare it with the others. */
    private static final int CLAIMED_MAX = 128;

    public static Reach of(final Bytes key) {
        return new Reach(Set.of(key), List.of());
    }

    public static Reach ofAll(final Stream<Reach> parts) {
        final Set<Bytes> keys = new LinkedHashSet<>();
        final Set<Span> spans = new LinkedHashSet<>();
        parts.forEach(part -> {
            keys.addAll(part.keys);
            spans.addAll(part.spans);
        });
        return new Reach(keys, List.copyOf(spans));
    }

    public boolean isEmpty() {
        return keys.isEmpty() && spans.isEmpty();
    }

    /** The same, or the whole map if this has too many parts for a claim. */
    public Reach claimable() {
        return keys.size() + spans.size() > CLAIMED_MAX ? ALL : this;
    }

    private boolean contains(final Bytes key) {
        return keys.contains(key) || spans.stream().anyMatch(span -> span.contains(key));
    }

    public boolean overlaps(final Reach other) {
        for (final Bytes key : keys) {
            if (other.spans.isEmpty() ? other.keys.contains(key) : other.contains(key)) {
                return true;
            }
        }
        for (final Span span : spans) {
            if (other.keys.stream().anyMatch(span::contains)
                    || other.spans.stream().anyMatch(span::overlaps)) {
                return true;
            }
        }
        return false;
    }

    /** Only the keys that a claim will write. */
    public Reach written() {
        return new Reach(keys, List.of());
    }

    /** Whether two claims must take turns. Those that only read the same keys need not. */
    public boolean excludes(final Reach other) {
        return written().overlaps(other)
                || other.written().overlaps(this)
                || spans.contains(Span.ALL)
                || other.spans.contains(Span.ALL);
    }

    public boolean covers(final Reach other) {
        return other.keys.stream().allMatch(this::contains)
                && other.spans.stream().allMatch(part -> spans.stream().anyMatch(span -> span.covers(part)));
    }
}
