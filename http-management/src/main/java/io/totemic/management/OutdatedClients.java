/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Forms;
import io.totemic.clientprotocol.ProtocolVersion;
import io.totemic.clientprotocol.SessionCall;
import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/**
 * Recognises our own clients of releases before 0.6 when they open a session. The version alone does not tell: a script
 * may name none or a low one, and is served. Unlike curl and most libraries, those clients send no {@code User-Agent},
 * and each has only one way to ask.
 */
final class OutdatedClients {

    static final String HEADER = "user-agent";

    static final String REASON =
            "this client is of a release before 0.6, which this node does not serve: upgrade the client to 0.6 or"
                    + " later";

    private OutdatedClients() {}

    static boolean haveSent(
            final HttpRequest request, final List<Call> calls, final boolean isBatch, final Forms forms) {
        if (calls.size() != 1
                || !(calls.get(0) instanceof SessionCall.OpenSession open)
                || request.getHeader(HEADER).isPresent()) {
            return false;
        }
        final boolean isJava = isBatch && forms == Forms.RAW;
        final boolean isPython = !isBatch && forms == Forms.TYPED && open.name() != null;
        // The Java client of 0.4 names no version.
        return open.version() == null
                ? isJava
                : (isJava || isPython)
                        && ProtocolVersion.sharedWith(open.version()).isEmpty();
    }

    /** With this status, those clients give up at once, and show the sentence. */
    static HttpResponse refusal() {
        return JsonAnswers.error(StatusCodes.FORBIDDEN, REASON);
    }
}
