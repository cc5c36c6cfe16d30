/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.clientprotocol.Limits;
import io.totemic.spi.Visit;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * How a client names a lasting session, as {@code SECRET.TIMEOUT.EPOCH}. Any node can tell from it which guest the
 * session is, so nodes need not tell each other of their sessions. A call of an earlier epoch names a session that is
 * gone.
 */
record SessionId(UUID secret, Duration timeout, long epoch) {

    /** Empty for any other text, such as the name of a session that ends with its node. */
    static Optional<SessionId> parse(final String text) {
        final String[] parts = String.valueOf(text).split("\\.", -1);
        try {
            return parts.length == 3
                    ? Optional.of(new SessionId(
                            UUID.fromString(parts[0]),
                            Limits.checkedSessionTimeout(Duration.ofMillis(Long.parseLong(parts[1]))),
                            Long.parseLong(parts[2])))
                    : Optional.empty();
        } catch (final IllegalArgumentException other) {
            return Optional.empty();
        }
    }

    SessionId inEpoch(final long next) {
        return new SessionId(secret, timeout, next);
    }

    /**
     * The key is a hash, so operators can be shown it. It depends on the name of the token, so another token finds
     * nothing of the session, and on the timeout, so no client can shorten the time for which its earlier leases are
     * respected.
     */
    Visit.Identity identity(final Rights rights, final String name) {
        final String text = secret + " " + timeout.toMillis() + " " + rights.name();
        try {
            final byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return new Visit.Identity(
                    ByteBuffer.wrap(hash).getLong(), epoch, Objects.requireNonNullElse(name, "unnamed"), timeout);
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    @Override
    public String toString() {
        return secret + "." + timeout.toMillis() + "." + epoch;
    }
}
