/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.lock.Election;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A client leads an election, which the keepers close when it is unused. The next leader needs a greater token. */
final class UnusedElection implements Episode {
    private static final String NAME = "the nightly office";

    /** Keepers close an election after five minutes without a lock. */
    private static final Duration UNUSED = Duration.ofMinutes(5);

    @Override
    public boolean isPossible(final Stage stage) {
        return stage.setup().hasOnlyKeepers();
    }

    @Override
    public void play(final Cast cast) {
        final Stage stage = cast.stage();
        final Application application = cast.application();
        final FencedDatabase database = new FencedDatabase(NAME, stage.findings());
        leadOnce(cast, database);
        stage.runFor(stage.upTo(Duration.ofSeconds(5)));
        // Minutes of load would cost more than all other episodes together.
        final List<ClientInstance> clients = application.clients();
        clients.forEach(ClientInstance::kill);
        stage.runFor(UNUSED.minus(TimeLimits.CLIENT));
        stage.await(
                "Procedure",
                TimeLimits.CALLS,
                () -> stage.hosts().nodes().asList().stream()
                        .flatMap(node -> stage.totemic(node).replicas().status().stream())
                        .filter(status -> status.group().endsWith(NAME))
                        .map(status -> "the keepers have not closed an unused election")
                        .findFirst());
        stage.findings().tell("the election is closed");
        clients.forEach(ended -> application.startClient());
        leadOnce(cast, database);
    }

    private static void leadOnce(final Cast cast, final FencedDatabase database) {
        final Stage stage = cast.stage();
        final Instance client = stage.anyOf(cast.application().clients());
        try (Election election = client.election(NAME)) {
            stage.await("Service", TimeLimits.CALLS, () -> {
                final Optional<Place> token = election.token();
                token.ifPresent(held -> database.writeAsHolder(client, held));
                return token.isPresent() ? Optional.empty() : Optional.of("the only candidate does not lead");
            });
        }
    }
}
