/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import java.util.Arrays;
import java.util.Optional;

/** An encoded key or value, which is compared by its content. That must not be modified. */
public record Bytes(byte[] content) implements Comparable<Bytes> {

    /** These bytes, which must not be modified any more. */
    public static Bytes of(final byte[] content) {
        return new Bytes(content);
    }

    /** Number of bytes. */
    public int length() {
        return content.length;
    }

    /** The first bytes, or all if there are no more than that. */
    public Bytes first(final int count) {
        return count >= content.length ? this : of(Arrays.copyOf(content, count));
    }

    public boolean startsWith(final Bytes prefix) {
        return length() >= prefix.length()
                && Arrays.equals(content, 0, prefix.length(), prefix.content, 0, prefix.length());
    }

    /** The least bytes that are greater than these. */
    public Bytes next() {
        return of(Arrays.copyOf(content, content.length + 1));
    }

    /** The least bytes that are greater than all which begin with these; empty if there are none. */
    public Optional<Bytes> endOfPrefix() {
        for (int length = content.length; length > 0; length--) {
            if (content[length - 1] != -1) {
                final byte[] end = Arrays.copyOf(content, length);
                end[length - 1]++;
                return Optional.of(of(end));
            }
        }
        return Optional.empty();
    }

    @Override
    public int compareTo(final Bytes other) {
        return Arrays.compareUnsigned(content, other.content);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof Bytes bytes && Arrays.equals(content, bytes.content);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(content);
    }

    @Override
    public String toString() {
        return content.length + " bytes " + Integer.toHexString(hashCode());
    }
}
