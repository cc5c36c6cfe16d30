/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.lock.Election;
import io.totemic.lock.LeaderElection;
import io.totemic.map.Entry;
import io.totemic.map.SharedMap;
import io.totemic.replicated.Place;
import io.totemic.simulation.kit.SimulatedClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Leaders write without fences, wait for no answer, and end their terms with writes under way. No write of a term may
 * be made after one of a later term.
 */
final class CarelessLeaders implements CarelessUsers.Crowd {

    private static final String NAME = "billing";
    private static final int CANDIDATES = 2;
    private static final int STEPS_IN_TERM = 8;
    private static final int LAST_WRITES_MAX = 300;
    private static final Duration DELAY_MAX = Duration.ofMillis(40);

    private record Candidate(SimulatedClient client, Election election, SharedMap<String, Integer> books) {}

    private final Stage stage;
    private final Supplier<SimulatedClient> clients;
    private final List<Candidate> candidates = new ArrayList<>();
    private final List<Place> terms = new ArrayList<>();
    private final Headway leaders = new Headway("the careless leaders");
    private int writes;

    CarelessLeaders(final Stage stage, final Supplier<SimulatedClient> clients) {
        this.stage = stage;
        this.clients = clients;
    }

    private static SharedMap<String, Integer> booksOf(final SimulatedClient client) {
        return client.totemic().map(NAME, String.class, Integer.class);
    }

    @Override
    public void step() {
        while (candidates.size() < CANDIDATES) {
            final SimulatedClient client = clients.get().delay(stage.upTo(DELAY_MAX));
            candidates.add(stand(client));
        }
        for (final Candidate candidate : List.copyOf(candidates)) {
            candidate.election.token().ifPresent(token -> lead(candidate, token));
        }
    }

    /** A leader writes in its first moment too, when the writes of its predecessor are most likely to be late. */
    private Candidate stand(final SimulatedClient client) {
        final SharedMap<String, Integer> books = booksOf(client);
        final Election election = client.totemic().election(NAME, new LeaderElection.Listener() {
            @Override
            public void onElected(final Place token) {
                write(books, token, "first of " + token);
            }
        });
        return new Candidate(client, election, books);
    }

    private void lead(final Candidate leader, final Place token) {
        write(leader.books, token, "line " + ++writes);
        if (!stage.isDrawn(STEPS_IN_TERM)) {
            return;
        }
        for (int left = stage.random().nextInt(LAST_WRITES_MAX); left > 0; left--) {
            write(leader.books, token, "backlog");
        }
        write(leader.books, token, "last of " + token);
        stage.findings().count("terms that end with writes under way");
        if (stage.isDrawn(2)) {
            final var _ = leader.client.totemic().closeAsync();
            candidates.remove(leader);
        } else {
            leader.election.resign();
        }
    }

    /** The value is the number of the term. */
    private void write(final SharedMap<String, Integer> books, final Place token, final String key) {
        if (!terms.contains(token)) {
            terms.add(token);
        }
        final long nowMs = stage.now().toMillis();
        books.put(key, terms.indexOf(token)).thenRun(() -> leaders.reach(nowMs));
    }

    @Override
    public List<Served> users() {
        return List.of(leaders);
    }

    @Override
    public void audit() {
        final Map<String, Entry<Integer>> entries =
                stage.resultOf(booksOf(clients.get()).read()).toMap();
        final List<String> keys = entries.keySet().stream()
                .sorted(Comparator.comparing(key -> entries.get(key).version()))
                .toList();
        for (int next = 1; next < keys.size(); next++) {
            final String earlier = keys.get(next - 1);
            final String later = keys.get(next);
            final Place ofEarlier = terms.get(entries.get(earlier).value());
            final Place ofLater = terms.get(entries.get(later).value());
            stage.findings()
                    .check(
                            ofEarlier.compareTo(ofLater) <= 0,
                            () -> "EndOfTerm: \"" + later + "\" was called in term " + ofLater
                                    + ", and made after a write of term " + ofEarlier);
        }
    }
}
