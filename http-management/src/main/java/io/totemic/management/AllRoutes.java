/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.log.NodeLoggers;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.ExceptionHandler;
import org.apache.pekko.http.javadsl.server.MethodRejection;
import org.apache.pekko.http.javadsl.server.RejectionHandler;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.http.scaladsl.model.IllegalUriException;
import org.apache.pekko.management.javadsl.PekkoManagement;
import org.slf4j.Logger;

/**
 * All routes of one server: those of Totemic first, then those that other libraries have registered with Pekko
 * Management. Everything else is an error in JSON. Closing it ends the streams of its listeners.
 */
final class AllRoutes extends AllDirectives implements AutoCloseable {

    private static final Logger LOG = NodeLoggers.get(AllRoutes.class);

    /** Their errors had another media type before there were problem details. */
    private static final Set<String> PLAIN = Set.of(
            "/cluster/status",
            "/cluster/events",
            "/cluster/members",
            "/cluster/quorum",
            "/cluster/keys",
            "/cluster/drops",
            "/cluster/capabilities",
            "/ready",
            "/alive");

    private final NodeRoutes own;
    private final Route others;

    AllRoutes(
            final ActorSystem<?> system,
            final NodeParts node,
            final ServedCluster cluster,
            final ManagementSettings settings) {
        final RouteGuard guard = new RouteGuard(system, settings.access(), RouteGuard.Server.OWN);
        final Route registered = PekkoManagement.get(system).getRoutes();
        others = guard.others(ignoreTrailingSlash(() -> registered));
        own = new NodeRoutes(system, node, cluster, settings.viewTimeout(), guard);
        own.addHealth();
    }

    Route routes() {
        final Route served = extractUnmatchedPath(path ->
                        own.find(path).map(route -> route.orElse(others)).orElse(others))
                .seal(rejections(), exceptions());
        final Route plain = mapResponse(JsonAnswers::asPlainJson, () -> served);
        return own.forOwnOrigin(extractRequest(request -> hasPlainErrors(request) ? plain : served));
    }

    private static boolean hasPlainErrors(final HttpRequest request) {
        return PLAIN.contains(NodeRoutes.withoutSlash(request.getUri().path()))
                && request.getHeader("Accept")
                        .filter(accepted -> accepted.value().contains("problem+json"))
                        .isEmpty();
    }

    private RejectionHandler rejections() {
        return RejectionHandler.newBuilder()
                .handleAll(MethodRejection.class, this::wrongMethod)
                .handleNotFound(extractUnmatchedPath(path -> RequestBodies.refuse(JsonAnswers.error(
                        StatusCodes.NOT_FOUND,
                        path + " does not exist; available are " + String.join(", ", own.paths()) + ", "
                                + String.join(", ", ClientRoutes.paths())))))
                .build()
                .withFallback(RejectionHandler.defaultHandler().mapRejectionResponse(AllRoutes::asProblem));
    }

    private Route wrongMethod(final List<MethodRejection> rejections) {
        final String allowed = rejections.stream()
                .map(rejection -> rejection.supported().name())
                .distinct()
                .collect(Collectors.joining(", "));
        return extractMethod(method -> RequestBodies.refuse(JsonAnswers.error(
                        StatusCodes.METHOD_NOT_ALLOWED, method.name() + " is not allowed here, only " + allowed)
                .addHeader(RawHeader.create("Allow", allowed))));
    }

    private static HttpResponse asProblem(final HttpResponse refusal) {
        return refusal.entity() instanceof HttpEntity.Strict text
                ? JsonAnswers.error(refusal.status(), text.getData().utf8String())
                        .addHeaders(refusal.getHeaders())
                : refusal;
    }

    private ExceptionHandler exceptions() {
        return ExceptionHandler.newBuilder()
                .match(
                        IllegalUriException.class,
                        wrong -> complete(JsonAnswers.error(
                                StatusCodes.BAD_REQUEST, wrong.info().summary())))
                .matchAny(failure -> {
                    LOG.error("an HTTP request failed", failure);
                    return complete(JsonAnswers.error(
                            StatusCodes.INTERNAL_SERVER_ERROR, "the request failed; see the log of the node"));
                })
                .build();
    }

    @Override
    public void close() {
        own.close();
    }
}
