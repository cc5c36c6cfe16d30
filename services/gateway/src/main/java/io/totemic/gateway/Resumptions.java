/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.TotemicNode;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.lock.engine.TableCalls;
import io.totemic.replicated.StateKind;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import io.totemic.spi.Visit;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The calls with which the client of a lasting session looks for a node, and comes to this one. Part of the actor.
 * Source: {@code docs/decisions/0132-sessions-belong-to-the-cluster.md}.
 */
final class Resumptions {

    private final TotemicNode node;
    private final States states;
    private final Map<StateKind, ClientRequests> types;

    Resumptions(final TotemicNode node, final States states, final Map<StateKind, ClientRequests> types) {
        this.node = node;
        this.states = states;
        this.types = types;
    }

    /** Why this keeper cannot know yet which states it lacks; empty if it can, or is no keeper. */
    Optional<String> delay() {
        return NodeServices.of(node).registry().reasonOf(Keeping.KEEPERS);
    }

    Answer.Checked check(final List<StateName> names, final boolean isFull) {
        final Set<String> unserved = states.unservedGroups();
        final Map<Boolean, List<StateName>> areOpen = names.stream()
                .collect(Collectors.partitioningBy(state -> states.find(state).isPresent()));
        return new Answer.Checked(
                node.self().unsigned(),
                areOpen.get(false),
                areOpen.get(true).stream()
                        .filter(state -> unserved.contains(state.group()))
                        .toList(),
                isFull ? true : null);
    }

    /** The rights that the session has used on its earlier nodes, as far as it still has anything by them. */
    static List<Call.Access> accessesOf(final SessionCall.ResumeSession call) {
        return Stream.concat(
                        call.states().stream().map(StateName::toUse),
                        call.locks().stream()
                                .map(lock -> lock.toCall(call.session()).access()))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Makes this node the host of the session in each of its states, with the locks and consumers that it lists. */
    void resume(final SessionCall.ResumeSession call, final ClientSession session, final Visits visits) {
        final Map<StateName, List<SessionCall.KeptLock>> locks = call.locks().stream()
                .collect(Collectors.groupingBy(lock -> lock.toCall(session.id).table()));
        for (final StateName name : new LinkedHashSet<>(call.states())) {
            final OpenState state =
                    states.find(name).filter(OpenState::hasGuests).orElse(null);
            if (state == null) {
                visits.onAbsent(name);
            } else if (state instanceof TableCalls table) {
                final Visit visit = visits.begin(name, state, false);
                locks.getOrDefault(name, List.of()).forEach(lock -> session.keep(lock, table, visit));
                table.onListed(visit);
            } else {
                types.get(name.kind()).onResumed(call, name, state, session.ofTypes, visits.begin(name, state, false));
            }
        }
    }

    /**
     * The client has closed its session, which may have had its last host elsewhere. The answer sends the client to
     * another node if the locks cannot pass on now, because a map, queue or topic does not serve here. Otherwise it
     * comes when the states have ended the session.
     */
    CompletionStage<Answer> close(final Visit.Identity identity, final Collection<StateName> names) {
        final Map<Boolean, List<StateName>> areTables =
                names.stream().collect(Collectors.partitioningBy(StateName::isTable));
        final Answer.Checked written = check(areTables.get(false), false);
        final CompletionStage<Void> ended = new ClosedSession(identity)
                .endInOrder(
                        open(areTables.get(false)), written.absent().isEmpty() ? open(areTables.get(true)) : List.of());
        return Stream.concat(written.absent().stream(), written.unserved().stream())
                .findFirst()
                .map(name -> CompletableFuture.<Answer>completedStage(Refusal.STATE_NOT_SERVING.because(
                        name + " does not serve on this node: close the session through another node")))
                .orElseGet(() -> ended.thenApply(gone -> new Answer.Done()));
    }

    /** Those of these states that this node has. */
    List<OpenState> open(final Collection<StateName> names) {
        return names.stream().flatMap(name -> states.find(name).stream()).toList();
    }
}
