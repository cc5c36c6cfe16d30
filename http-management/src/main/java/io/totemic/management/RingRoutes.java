/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.Quorum;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code GET /cluster/members}: the members of the ring, in the format that tools for Pekko clusters read. */
final class RingRoutes extends AllDirectives {

    private final ViewQuestion question;
    private final Quorum quorum;
    private final NodeAddresses addresses;

    RingRoutes(final ViewQuestion question, final Quorum quorum, final NodeAddresses addresses) {
        this.quorum = quorum;
        this.question = Objects.requireNonNull(question, "question");
        this.addresses = Objects.requireNonNull(addresses, "addresses");
    }

    Route routes() {
        return path(
                PathMatchers.segment("cluster").slash("members"),
                () -> get(() ->
                        completeWithFuture(question.ask(this::members, all -> JsonAnswers.of(StatusCodes.OK, all)))));
    }

    /** {@code GET /cluster/members/NODE}, with an id or an address. Those of a Pekko Cluster are left to its routes. */
    Route ofOne() {
        return path(PathMatchers.segment("cluster").slash("members").slash(PathMatchers.remaining()), encoded -> {
            final String name =
                    addresses.withScheme(URLDecoder.decode(encoded.replace("+", "%2B"), StandardCharsets.UTF_8)
                            .replaceFirst("/$", ""));
            return name.matches("[0-9]+|totemic:.*")
                    ? get(() -> completeWithFuture(question.ask(this::members, all -> member(all, name))))
                    : reject();
        });
    }

    private static HttpResponse member(final MembersView all, final String name) {
        return all.members().stream()
                .filter(member -> member.nodeUid().equals(name) || member.node().equals(name))
                .findFirst()
                .map(member -> JsonAnswers.of(StatusCodes.OK, member))
                .orElseGet(() -> JsonAnswers.error(StatusCodes.NOT_FOUND, "node " + name + " is not on the ring"));
    }

    private CompletionStage<MembersView> members() {
        return question.offLoop(question.view())
                .thenCombine(
                        question.offLoop(quorum.lease()),
                        (view, lease) -> new ClusterPicture(view, lease.members(), addresses).members());
    }
}
