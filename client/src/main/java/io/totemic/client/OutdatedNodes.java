/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.transport.Transport.Failed;
import io.totemic.client.transport.Transport.Failure;
import io.totemic.client.transport.Transport.Response;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.ProtocolVersion;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The nodes that are too old for this client. A node tells its version only when it has taken a session, so a session
 * remembers them, or each search would lead to the same one. Part of the loop.
 */
final class OutdatedNodes {

    static final Response REFUSAL = new Failed(
            Failure.DENIED,
            "this node, or another of its ring, runs a release before 0.6, which this client cannot use: upgrade all"
                    + " nodes to 0.6 first, or use the client of 0.6");

    /** Those releases have no code for this, and their words no longer change. A proxy has other words for 400. */
    private static final String UNKNOWN_FIELD = "this field is unknown";

    /** After so long, a node may have been upgraded. */
    private static final long REMEMBERED_NS = TimeUnit.SECONDS.toNanos(30);

    private final Map<Long, Long> foundAtNs = new HashMap<>();

    /** Returns {@link #REFUSAL} in place of what such a node answers when a session is opened or resumed. */
    static Response refuse(final Response response) {
        final boolean isOutdated = Attachment.answerOf(response) instanceof Answer.SessionOpened opened
                ? ProtocolVersion.sharedWith(opened.version()).isEmpty() || !Boolean.TRUE.equals(opened.resumable())
                : Attachment.is(response, Failure.MALFORMED)
                        && Attachment.explain(response).contains(UNKNOWN_FIELD);
        return isOutdated ? REFUSAL : response;
    }

    void add(final long node, final long nowNs) {
        foundAtNs.keySet().removeIf(each -> !has(each, nowNs));
        foundAtNs.put(node, nowNs);
    }

    boolean has(final long node, final long nowNs) {
        return foundAtNs.containsKey(node) && nowNs - foundAtNs.get(node) < REMEMBERED_NS;
    }
}
