/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.transport.Transport;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Looks for a better node while a session has one that answers. A node is better if it serves a state that the
 * present one does not, or if it is the client's home: so clients spread out again after their nodes were restarted.
 * Part of the loop.
 */
final class Scout {

    /**
     * A change of the ring holds up the states of all nodes, and is usually over by then. Otherwise all clients would
     * open connections to a keeper that has only just started.
     */
    private static final Duration HINDERED_FOR = Duration.ofSeconds(2);

    /** The same for a table of locks, whose leases must last until the client has moved. */
    private static final Duration TABLE_HINDERED_FOR = Duration.ofSeconds(1);

    private static final Duration LOOKS_SLOW_DOWN_BY = Duration.ofMillis(500);

    private static final Duration LOOKS_APART_MAX = Duration.ofSeconds(4);

    /** A node that has just started is slow, and the next one of a rolling restart is about to stop. */
    private static final Duration HOME_AFTER = Duration.ofSeconds(45);

    /** Nor does a client go home so soon after a change of the ring, which may have been the return of that node. */
    private static final Duration CALM_FOR = Duration.ofSeconds(10);

    private static final Duration HOME_AFTER_MAX = Duration.ofMinutes(2);

    /** How often an address is asked that may stand for several nodes. */
    private static final int TRIES = 3;

    private final Loop loop;
    private final Session session;
    private final BiConsumer<Search.Found, String> onFound;

    /** With several servers, home is the first of them. With one, it is the node that has opened the session. */
    private final long homeNode;

    private final Set<StateName> hindered = new LinkedHashSet<>();

    /** Those of them for which a call has been refused, or is still waiting. */
    private final Set<StateName> awaited = new LinkedHashSet<>();

    private Runnable cancelLook = () -> {};
    private Runnable cancelHome = () -> {};

    /** The states that no node served at the last look. Further looks for them are ever more seldom. */
    private Set<StateName> soughtInVain = Set.of();

    private Duration slowedBy = Duration.ZERO;
    private Duration homeAfter = HOME_AFTER;
    private OptionalLong lookDueNs = OptionalLong.empty();
    private long troubledAtNs;
    private long turn;
    private boolean isLooking;

    Scout(final Loop loop, final Session session, final BiConsumer<Search.Found, String> onFound) {
        this.loop = loop;
        this.session = session;
        this.onFound = onFound;
        homeNode = session.node;
    }

    /** The session has a node again, which may be the one that it had. */
    void onPlaced() {
        pause();
        endLook(Set.of());
        goHomeLater();
    }

    /** The client is busy with a move of its own. */
    void pause() {
        turn++;
        troubledAtNs = loop.nowNs();
        isLooking = false;
        hindered.clear();
        awaited.clear();
        lookDueNs = OptionalLong.empty();
        cancelLook.run();
    }

    void stop() {
        pause();
        cancelHome.run();
    }

    /** A call to this state was refused for the moment, or is not answered. */
    void onCallHindered(final StateName state) {
        awaited.add(state);
        planLook(List.of(state));
    }

    /** A heartbeat has named all states that the node does not serve. Those that it serves again need no look. */
    void onHindered(final List<StateName> states) {
        hindered.removeIf(state -> !awaited.contains(state) && !states.contains(state));
        if (hindered.isEmpty()) {
            lookDueNs = OptionalLong.empty();
            cancelLook.run();
        }
        planLook(states);
    }

    private void planLook(final List<StateName> states) {
        hindered.addAll(states);
        for (final StateName state : states) {
            // A state that no node serves for a long time says nothing about the ring.
            troubledAtNs = soughtInVain.contains(state) ? troubledAtNs : loop.nowNs();
            final long dueNs = loop.nowNs() + patienceWith(state).toNanos();
            if (!isLooking && (lookDueNs.isEmpty() || dueNs - lookDueNs.getAsLong() < 0)) {
                cancelLook.run();
                lookDueNs = OptionalLong.of(dueNs);
                cancelLook = loop.at(dueNs, this::look);
            }
        }
    }

    private Duration patienceWith(final StateName state) {
        final Duration first = state.isTable() ? TABLE_HINDERED_FOR : HINDERED_FOR;
        return soughtInVain.contains(state) ? Collections.min(List.of(first.plus(slowedBy), LOOKS_APART_MAX)) : first;
    }

    private void endLook(final Set<StateName> stillLacking) {
        isLooking = false;
        soughtInVain = stillLacking;
        slowedBy = stillLacking.isEmpty() ? Duration.ZERO : slowedBy.plus(LOOKS_SLOW_DOWN_BY);
    }

    private void look() {
        lookDueNs = OptionalLong.empty();
        isLooking = true;
        final List<StateName> states = Stream.concat(hindered.stream(), session.states().stream())
                .distinct()
                .limit(Limits.STATES_IN_SESSION_MAX)
                .toList();
        hindered.clear();
        awaited.clear();
        ask(session.line, states, here -> {
            final Set<StateName> lacking = here.map(Scout::lackingOn).orElse(Set.of());
            if (lacking.isEmpty()) {
                endLook(Set.of());
            } else {
                final int servers = loop.transport.servers().size();
                final List<Integer> others = IntStream.range(1, servers == 1 ? TRIES + 1 : servers)
                        .mapToObj(step -> (session.server + step) % servers)
                        .toList();
                final Predicate<Answer.Checked> isBetter = there -> lacking.containsAll(lackingOn(there))
                        && !lackingOn(there).containsAll(lacking);
                tryEach(others, states, isBetter, found -> moveIfStillLacking(found, lacking), () -> endLook(lacking));
            }
        });
    }

    /**
     * After a change of the ring, the other node often serves only because it was asked later. If the present node is
     * just too busy to answer, a move would add to the load, and could outlast the leases.
     */
    private void moveIfStillLacking(final Search.Found better, final Set<StateName> lacking) {
        final long own = turn;
        final var _ = new Exchange(
                loop,
                session.line,
                List.of(new SessionCall.CheckStates(List.copyOf(lacking))),
                Attachment.GRACE,
                response -> {
                    final Answer here = Attachment.answerOf(response);
                    if (turn != own) {
                        better.line().abandon();
                    } else if (here == null
                            || (here instanceof Answer.Checked checked
                                    && lackingOn(checked).isEmpty())) {
                        better.line().abandon();
                        endLook(here == null ? lacking : Set.of());
                    } else {
                        onFound.accept(
                                better,
                                "it does not serve " + lacking.iterator().next());
                    }
                });
    }

    private static Set<StateName> lackingOn(final Answer.Checked node) {
        final Set<StateName> all = new LinkedHashSet<>(node.unserved());
        all.addAll(node.absent());
        return all;
    }

    private void goHomeLater() {
        cancelHome.run();
        if (isHome(session.server, session.node)) {
            // A home that soon fails the client again is tried ever more seldom.
            cancelHome = loop.after(HOME_AFTER_MAX, () -> homeAfter = HOME_AFTER);
            return;
        }
        cancelHome = loop.after(homeAfter.plus(loop.transport.jitter(homeAfter)), this::goHome);
    }

    private void goHome() {
        if (loop.nowNs() - troubledAtNs < CALM_FOR.toNanos()) {
            cancelHome = loop.after(CALM_FOR.plus(loop.transport.jitter(HOME_AFTER)), this::goHome);
            return;
        }
        homeAfter = Collections.min(List.of(homeAfter.plus(homeAfter.dividedBy(4)), HOME_AFTER_MAX));
        goHomeLater();
        tryEach(
                Collections.nCopies(loop.transport.servers().size() == 1 ? TRIES : 1, 0),
                session.states(),
                there -> isHome(0, there.node()) && lackingOn(there).isEmpty(),
                found -> onFound.accept(found, "its first node is back"),
                () -> {});
    }

    private boolean isHome(final int server, final long node) {
        return loop.transport.servers().size() == 1 ? node == homeNode : server == 0;
    }

    private void tryEach(
            final List<Integer> servers,
            final List<StateName> states,
            final Predicate<Answer.Checked> isBetter,
            final Consumer<Search.Found> onBetter,
            final Runnable onNone) {
        if (servers.isEmpty()) {
            onNone.run();
            return;
        }
        final Transport.Line line = loop.transport.lineTo(servers.get(0));
        ask(line, states, there -> {
            if (there.filter(node -> node.node() != session.node
                            && !session.outdated.has(node.node(), loop.nowNs())
                            && isBetter.test(node))
                    .isPresent()) {
                line.pinTo(there.get().node());
                onBetter.accept(new Search.Found(servers.get(0), there.get().node(), line));
            } else {
                line.abandon();
                tryEach(servers.subList(1, servers.size()), states, isBetter, onBetter, onNone);
            }
        });
    }

    /** The answer is empty if the node would not take the session. */
    private void ask(
            final Transport.Line line,
            final List<StateName> states,
            final Consumer<Optional<Answer.Checked>> onAnswer) {
        final long own = turn;
        final boolean isOwnLine = line.equals(session.line);
        final var _ =
                new Exchange(loop, line, List.of(new SessionCall.CheckStates(states)), Attachment.GRACE, response -> {
                    if (turn == own) {
                        onAnswer.accept(
                                Attachment.answerOf(response) instanceof Answer.Checked checked
                                                && checked.hasRoomForOneFrom(session.node)
                                        ? Optional.of(checked)
                                        : Optional.empty());
                    } else if (!isOwnLine) {
                        line.abandon();
                    }
                });
    }
}
