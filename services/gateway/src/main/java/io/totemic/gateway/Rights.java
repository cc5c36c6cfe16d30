/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.annotation.InternalApi;
import io.totemic.clientprotocol.Call;
import java.util.List;
import java.util.Optional;

/**
 * What the holders of a token may do. Source: {@code docs/decisions/0131-tokens-have-limits.md}.
 *
 * @param name owns the sessions that they open; empty for a token without limits
 * @param grants the prefixes of the names that they may use. Writing includes reading and creating
 * @param statesMax they create no state while so many have a name that they may write
 * @param mayDestroy whether writing also includes destroying
 */
@InternalApi
public record Rights(String name, List<Call.Access> grants, int statesMax, boolean mayDestroy) {
    /** Stands for no limit of its own. */
    public static final int ANY_STATES = Integer.MAX_VALUE;

    /** Everything. */
    public static final Rights ALL = new Rights("", List.of(new Call.Access(true, "")), ANY_STATES);

    /** Those of a token that stands alone on its line. Every client has a copy of it, so it destroys nothing. */
    public static final Rights PLAIN = new Rights("", ALL.grants, ANY_STATES, false);

    /** Those of operators on a writable server. No line of a token file can give this name. */
    public static final Rights OF_OPERATORS = new Rights("of operators", ALL.grants, ANY_STATES);

    public Rights {
        grants = List.copyOf(grants);
    }

    /** Those of a line that names its prefixes. */
    public Rights(final String name, final List<Call.Access> grants, final int statesMax) {
        this(name, grants, statesMax, true);
    }

    /** Whether the call erases a state. The name decides, so that this also holds for the calls of a new type. */
    public static boolean destroys(final Call call) {
        return call instanceof Call.ToState && Gateway.CALLS.nameOf(call).startsWith("destroy");
    }

    /** Why they may not make this call; empty if they may. */
    Optional<String> refusalOf(final Call call) {
        if (!mayDestroy && destroys(call)) {
            return Optional.of("a token without limits may not destroy: use the token of operators, or one whose line"
                    + " in the node's --client-token-file has name= and write=, as in TOKEN name=admin write=*");
        }
        for (final Call.Recipient recipient : call.recipients()) {
            if (!mayWrite(recipient.state().name())) {
                return Optional.of(
                        refusalOf(new Call.Access(true, recipient.state().name())));
            }
        }
        return call.access().filter(wanted -> !allow(wanted)).map(this::refusalOf);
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

    /** Whether they may know of the state or the lock with this name. */
    public boolean mayRead(final String stateName) {
        return allow(new Call.Access(false, stateName));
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
