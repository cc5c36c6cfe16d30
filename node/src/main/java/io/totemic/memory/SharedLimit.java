/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.annotation.InternalApi;
import java.util.function.LongSupplier;

/**
 * A limit on something that all clients of a node share. A tenant, which is the name of a token, may use all of it. So
 * that it cannot shut the others out, an eighth more is kept for tenants that stay within a sixteenth of the limit. Of
 * 16 384 locks, for example, another team still gets 1 024 while one has taken them all.
 */
@InternalApi
public record SharedLimit(long most) {

    /** Whether a tenant may take {@code more}. What it has, {@code own}, is part of {@code total}. */
    public boolean admits(final long total, final LongSupplier own, final long more) {
        return total + more <= most || (total + more <= most + most / 8 && own.getAsLong() + more <= most / 16);
    }
}
