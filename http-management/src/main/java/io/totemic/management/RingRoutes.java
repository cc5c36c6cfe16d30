/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.ClusterView;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code GET /cluster/members}: the members of the ring, in the format that tools for Pekko clusters read. */
final class RingRoutes extends AllDirectives {

    private final ViewQuestion question;
    private final NodeAddresses addresses;

    RingRoutes(final ViewQuestion question, final NodeAddresses addresses) {
        this.question = Objects.requireNonNull(question, "question");
        this.addresses = Objects.requireNonNull(addresses, "addresses");
    }

    Route routes() {
        return path(
                PathMatchers.segment("cluster").slash("members"),
                () -> get(() -> completeWithFuture(question.ask(this::members))));
    }

    /** {@code GET /cluster/members/NODE}, with an id or an address. Those of a Pekko Cluster are left to its routes. */
    Route ofOne() {
        return path(PathMatchers.segment("cluster").slash("members").slash(PathMatchers.remaining()), encoded -> {
            final String name = URLDecoder.decode(encoded.replace("+", "%2B"), StandardCharsets.UTF_8)
                    .replaceFirst("/$", "");
            return name.matches("[0-9]+|totemic:.*")
                    ? get(() -> completeWithFuture(question.ask(view -> member(view, name))))
                    : reject();
        });
    }

    private HttpResponse member(final ClusterView view, final String name) {
        return new ClusterPicture(view, addresses)
                .members().members().stream()
                        .filter(member ->
                                member.nodeUid().equals(name) || member.node().equals(name))
                        .findFirst()
                        .map(member -> JsonAnswers.of(StatusCodes.OK, member))
                        .orElseGet(
                                () -> JsonAnswers.error(StatusCodes.NOT_FOUND, "node " + name + " is not on the ring"));
    }

    private HttpResponse members(final ClusterView view) {
        return JsonAnswers.of(StatusCodes.OK, new ClusterPicture(view, addresses).members());
    }
}
