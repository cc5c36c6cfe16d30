/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.annotation.InternalApi;
import io.totemic.client.wire.Call;
import java.util.List;
import java.util.Optional;

/**
 * What the holders of a token may do. Source: {@code docs/decisions/0131-tokens-have-limits.md}.
 *
 * @param name owns the sessions that they open; empty for a token without limits
 * @param grants the prefixes of the names that they may use. Writing includes reading, creating and destroying
 * @param statesMax they create no state while so many have a name that they may write
 */
@InternalApi
public record Rights(String name, List<Call.Access> grants, int statesMax) {
    /** Stands for no limit of its own. */
    public static final int ANY_STATES = Integer.MAX_VALUE;

    /** Those of a token without limits. */
    public static final Rights ALL = new Rights("", List.of(new Call.Access(true, "")), ANY_STATES);

    public Rights {
        grants = List.copyOf(grants);
    }

    /** The same access to the whole prefix that allows it; empty if none does. */
    Optional<Call.Access> grantOf(final Call.Access wanted) {
        for (final Call.Access grant : grants) {
            if ((grant.isWrite() || !wanted.isWrite()) && wanted.name().startsWith(grant.name())) {
                return Optional.of(new Call.Access(wanted.isWrite(), grant.name()));
            }
        }
        return Optional.empty();
    }

    boolean allow(final Call.Access wanted) {
        return grantOf(wanted).isPresent();
    }

    boolean mayWrite(final String stateName) {
        return allow(new Call.Access(true, stateName));
    }

    /** Says what is missing, and where it would be granted. */
    String refusalOf(final Call.Access wanted) {
        final String verb = wanted.isWrite() ? "write" : "read";
        return "the token " + name + " may not " + verb + " \"" + wanted.name()
                + "\": give it a prefix of that name as " + verb + "= in the node's --client-token-file";
    }
}
