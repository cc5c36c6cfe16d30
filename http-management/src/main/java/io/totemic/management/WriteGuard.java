/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.log.LogLimit;
import io.totemic.log.NodeLoggers;
import io.totemic.management.access.AccessSettings;
import io.totemic.management.access.Credentials;
import io.totemic.protocol.Shown;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.Route;
import org.slf4j.Logger;

/** Lets only those requests change something that have the token or a client certificate. */
final class WriteGuard extends AllDirectives {

    private static final Logger LOG = NodeLoggers.get("totemic.MAIN");
    private static final int LINES_A_MINUTE_MAX = 10;

    private final LogLimit lines = new LogLimit(LINES_A_MINUTE_MAX, System::nanoTime);
    private final Credentials credentials;
    private final boolean hasCredentials;
    private final boolean isWritable;

    WriteGuard(final ActorSystem<?> system, final AccessSettings settings) {
        credentials = new Credentials(settings);
        hasCredentials = settings.hasCredentials();
        isWritable = settings.isWritable()
                || !system.settings().config().getBoolean("pekko.management.http.route-providers-read-only");
    }

    /** For a route of Totemic that changes something; it is told who asks. */
    Route own(final Function<String, Route> change) {
        if (!isWritable) {
            return RequestBodies.refuse(JsonAnswers.error(
                    StatusCodes.FORBIDDEN, "this node is read-only over HTTP; a daemon needs --http-writable"));
        }
        return confidential(change);
    }

    /** For a route that shows the data of the application; also on a node that is read-only. */
    Route confidential(final Function<String, Route> route) {
        return hasCredentials
                ? admit(route)
                : RequestBodies.refuse(JsonAnswers.error(
                        StatusCodes.FORBIDDEN, "this node has neither a token nor an authority for clients"));
    }

    /** For the routes of other libraries, which decide for themselves unless there are credentials. */
    Route others(final Route routes) {
        return extractMethod(method -> hasCredentials && !method.isSafe() ? admit(sender -> routes) : routes);
    }

    private Route admit(final Function<String, Route> change) {
        return extractRequest(request ->
                credentials.senderOf(request).map(change).orElseGet(() -> RequestBodies.refuse(refusal(request))));
    }

    private HttpResponse refusal(final HttpRequest request) {
        final String what = request.method().isSafe() ? "reading data" : "a change";
        lines.admit("Refused a request from "
                        + Credentials.addressOf(request).map(Shown::address).orElse("an unknown address") + ": " + what
                        + " needs the credentials of operators, over HTTPS or loopback")
                .ifPresent(LOG::warn);
        return Credentials.isPrivate(request)
                ? JsonAnswers.error(
                                StatusCodes.UNAUTHORIZED,
                                what + " needs the token of operators or a client certificate")
                        .addHeader(RawHeader.create("WWW-Authenticate", "Bearer realm=\"totemic\""))
                : JsonAnswers.error(StatusCodes.FORBIDDEN, what + " from another host needs HTTPS");
    }
}
