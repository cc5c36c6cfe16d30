/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.gateway.Rights;
import io.totemic.log.LogLimit;
import io.totemic.log.NodeLoggers;
import io.totemic.management.access.AccessSettings;
import io.totemic.management.access.Credentials;
import io.totemic.protocol.Shown;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;
import org.slf4j.Logger;

/** Finds out who asks, and lets only those requests through that have what their route {@link Need needs}. */
final class RouteGuard extends AllDirectives {

    /** Whose server the routes are on. */
    enum Server {
        OWN,
        PEKKO_MANAGEMENT,
        /** Whoever gets as far as the routes has given the password. */
        PEKKO_MANAGEMENT_WITH_PASSWORD
    }

    private static final Logger LOG = NodeLoggers.get("totemic.MAIN");
    private static final int LINES_A_MINUTE_MAX = 10;
    private static final AttributeKey<String> SENDER = AttributeKey.create("totemic-sender", String.class);

    private static final String SET_TOKEN =
            "give the node one with --http-token-file, totemic.http.token-file (Spring) or withTokenFile";

    private final LogLimit lines = new LogLimit(LINES_A_MINUTE_MAX, System::nanoTime);
    private final Server server;
    private final Credentials credentials;
    private final boolean hasOperators;
    private final boolean hasTokens;
    private final boolean isWritable;

    RouteGuard(final ActorSystem<?> system, final AccessSettings settings, final Server server) {
        this.server = server;
        credentials = new Credentials(settings);
        hasOperators = settings.hasCredentials();
        hasTokens = hasOperators || settings.clientTokenFile().isPresent();
        isWritable = isWritable(system, settings);
    }

    static boolean isWritable(final ActorSystem<?> system, final AccessSettings settings) {
        return settings.isWritable()
                || !system.settings().config().getBoolean("pekko.management.http.route-providers-read-only");
    }

    /** For a route of operators, which is told who asks. */
    static Route withSender(final Function<String, Route> route) {
        return Directives.extractRequest(
                request -> route.apply(request.getAttribute(SENDER).orElseThrow()));
    }

    /** A route of Totemic. Only those for operators ever get another method than GET. */
    Route own(final Need need, final Route route) {
        final Route guarded = extractRequest(request -> admit(need, request, route));
        return need == Need.OPERATOR ? guarded : get(() -> guarded);
    }

    /** For the routes of other libraries, which decide for themselves unless there are credentials. */
    Route others(final Route routes) {
        return extractRequest(request -> !hasOperators
                        || request.method().isSafe()
                        || credentials.senderOf(request).isPresent()
                ? routes
                : RequestBodies.refuse(refusal(Need.OPERATOR, request)));
    }

    private Route admit(final Need need, final HttpRequest request, final Route route) {
        if (!request.method().isSafe() && !isWritable && server == Server.OWN) {
            return RequestBodies.refuse(JsonAnswers.error(
                    StatusCodes.FORBIDDEN,
                    "this node is read-only over HTTP: start it with --http-writable, or in an application with"
                            + " totemic.http.writable (Spring) or ManagementSettings.writable()"));
        }
        final Optional<String> sender = credentials.senderOf(request);
        final Viewer viewer = sender.isPresent() ? Viewer.OPERATOR : otherViewerOf(request);
        if (!allows(need, viewer)) {
            return RequestBodies.refuse(refusal(need, request));
        }
        final HttpRequest known = request.addAttribute(Viewer.KEY, viewer);
        return mapRequest(
                same -> sender.map(who -> known.addAttribute(SENDER, who)).orElse(known), () -> route);
    }

    private Viewer otherViewerOf(final HttpRequest request) {
        if (server == Server.PEKKO_MANAGEMENT_WITH_PASSWORD) {
            return Viewer.ofClient(Rights.ALL);
        }
        return credentials
                .rightsOf(request)
                .map(Viewer::ofClient)
                .orElseGet(() -> Credentials.isOfThisHost(request) ? Viewer.LOCAL : Viewer.STRANGER);
    }

    private boolean allows(final Need need, final Viewer viewer) {
        return switch (need) {
            case NOTHING -> true;
            case RING -> !hasTokens || !viewer.equals(Viewer.STRANGER);
            case NAMES -> !viewer.equals(Viewer.STRANGER);
            case HOST -> viewer.seesHost();
            case KEYS -> viewer.hasCredentials();
            case OPERATOR -> viewer.equals(Viewer.OPERATOR);
        };
    }

    private HttpResponse refusal(final Need need, final HttpRequest request) {
        final boolean isForOperators = need == Need.OPERATOR || need == Need.HOST;
        final String what = switch (need) {
            case OPERATOR -> request.method().isSafe() ? "reading data" : "a change";
            case KEYS -> "reading the keys of locks";
            default -> "reading this from another host";
        };
        if (server != Server.OWN) {
            return JsonAnswers.error(StatusCodes.FORBIDDEN, what + " needs " + remedyOnPekko(need));
        }
        if (isForOperators ? !hasOperators : !hasTokens) {
            return JsonAnswers.error(StatusCodes.FORBIDDEN, what + " needs a token: " + SET_TOKEN);
        }
        final String needed = what + " needs "
                + (isForOperators
                        ? "the token of operators or a client certificate"
                        : "a token of operators or clients");
        lines.admit("Refused a request from "
                        + Credentials.addressOf(request).map(Shown::address).orElse("an unknown address") + ": "
                        + needed + ", over HTTPS or loopback")
                .ifPresent(LOG::warn);
        return Credentials.isPrivate(request)
                ? JsonAnswers.error(StatusCodes.UNAUTHORIZED, needed)
                        .addHeader(RawHeader.create("WWW-Authenticate", "Bearer realm=\"totemic\""))
                : JsonAnswers.error(StatusCodes.FORBIDDEN, needed + ", and another host needs HTTPS to send that");
    }

    private static String remedyOnPekko(final Need need) {
        final String password = "a password, which Pekko Management asks for if you start it withAuth";
        return switch (need) {
            case OPERATOR -> "a token, which only ManagementServer takes";
            case KEYS -> password;
            case HOST -> "ManagementServer with a token";
            default -> password + "; to recognise this host, it needs pekko.http.server.remote-address-attribute = on";
        };
    }
}
