/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.TotemicNode;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.LockCall;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.lock.Candidate;
import io.totemic.lock.LockEngine;
import io.totemic.lock.engine.LockType;
import io.totemic.lock.engine.TableCalls;
import io.totemic.replicated.StateKind;
import io.totemic.spi.BareNames;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.Followed;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import io.totemic.spi.OpenStates;
import io.totemic.spi.ReplicaRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the states that clients name, and has them opened if need be. Part of the actor. */
final class States {
    private static final long UNUSED_NS = TimeUnit.MINUTES.toNanos(1);

    private static final long OPENED_WITHIN_NS = TimeUnit.SECONDS.toNanos(10);

    private record OwnTable(TableCalls table, long usedAtNs) {}

    private final TotemicNode node;
    private final OpenStates open;
    private final Map<StateKind, ClientRequests> types;
    private final Optional<Gateway.Keeping> keeping;

    /** The tables that a node has opened for its clients because it is no keeper. */
    private final Map<String, OwnTable> ownTables = new TreeMap<>();

    /** What tokens with a quota have asked for. It counts before it is open, or one batch could pass the quota. */
    private final Map<StateName, Long> requestedAtNs = new HashMap<>();

    States(
            final TotemicNode node,
            final Optional<Gateway.Keeping> keeping,
            final Map<StateKind, ClientRequests> types) {
        this.types = types;
        this.node = node;
        this.keeping = keeping;
        open = NodeServices.of(node).openStates();
    }

    Optional<OpenState> find(final StateName state) {
        return open.find(state.group(), OpenState.class);
    }

    /** Empty while the state is not open. */
    Optional<Followed> follow(final StateName state, final Runnable onChanged) {
        return find(state).flatMap(found -> types.get(state.kind()).follow(found, onChanged));
    }

    /** Why an open state is given no calls now. */
    Optional<String> obstacleOf(final StateName state) {
        return find(state).flatMap(OpenState::obstacle);
    }

    Optional<TableCalls> table(final StateName name) {
        return open.find(name.group(), TableCalls.class);
    }

    /** The groups whose replicas on this node do not serve. */
    Set<String> unservedGroups() {
        return NodeServices.of(node).registry().unservedGroups();
    }

    /** Returns whether the question need not wait: its states take calls, or it has been refused. */
    boolean prepare(final Question question, final long nowNs) {
        if (question.call() instanceof SessionCall.ResumeSession call) {
            final List<StateName> tables = call.locks().stream()
                    .map(lock -> lock.toCall(call.session()).table())
                    .distinct()
                    .toList();
            return tables.stream()
                            .filter(table -> !prepareTable(table, question, nowNs))
                            .count()
                    == 0;
        }
        final Optional<StateName> table = tableOf(question.call());
        if (table.isPresent()) {
            return prepareTable(table.get(), question, nowNs);
        }
        if (!(question.call() instanceof Call.ToState call)) {
            return true;
        }
        boolean areOpen = open(call.state(), question.mayCreate(), question, nowNs);
        if (areOpen || question.mayCreate()) {
            for (final Call.Recipient recipient : call.recipients()) {
                areOpen &= question.isAnswered() || open(recipient.state(), recipient.create(), question, nowNs);
            }
        }
        return areOpen ? obstacleOf(call.state()).isEmpty() : question.isAnswered();
    }

    /** Returns whether the state is open. Otherwise a keeper is asked for it, if it may be created. */
    private boolean open(final StateName state, final boolean mayCreate, final Question question, final long nowNs) {
        if (find(state).isPresent()) {
            return true;
        }
        if (mayCreate && keeping.isPresent() && isWithinQuota(question, state, nowNs)) {
            keep(state.group(), question);
        }
        return false;
    }

    /** The state of the call. If that or one of its recipients is absent, the question is refused. */
    Optional<OpenState> findOrRefuse(final Question question, final Call.ToState call) {
        final Optional<OpenState> state = find(call.state());
        if (state.isEmpty()) {
            refuseAbsent(question, call.state(), question.mayCreate());
        }
        for (final Call.Recipient recipient : call.recipients()) {
            if (find(recipient.state()).isEmpty()) {
                refuseAbsent(question, recipient.state(), recipient.create());
            }
        }
        return state.filter(found -> !question.isAnswered());
    }

    private static Optional<StateName> tableOf(final Call call) {
        return (call instanceof SessionCall.Attach attach ? Optional.of(attach.state()) : call.attachesTo())
                .filter(StateName::isTable);
    }

    private boolean prepareTable(final StateName name, final Question question, final long nowNs) {
        if (table(name).isPresent()) {
            return true;
        }
        if (name.equals(StateName.LOCKS) || isWithinQuota(question, name, nowNs)) {
            openTable(LockEngine.TABLES.nameOf(name.group()), question, nowNs);
        }
        return question.isAnswered();
    }

    private boolean isWithinQuota(final Question question, final StateName wanted, final long nowNs) {
        if (question.rights().statesMax() != Rights.ANY_STATES) {
            checkQuota(question, wanted, nowNs);
        }
        return !question.isAnswered();
    }

    private void checkQuota(final Question question, final StateName wanted, final long nowNs) {
        final Rights rights = question.rights();
        requestedAtNs.entrySet().removeIf(each -> nowNs - each.getValue() > OPENED_WITHIN_NS || isOpen(each.getKey()));
        final long others = Stream.concat(openNames(), requestedAtNs.keySet().stream())
                .filter(state -> !state.equals(wanted) && rights.mayWrite(state.name()))
                .count();
        if (others < rights.statesMax()) {
            requestedAtNs.put(wanted, nowNs);
        } else {
            question.refuse(
                    Refusal.TOO_MANY_STATES,
                    "the token " + rights.name() + " may have " + rights.statesMax() + " maps, queues, topics and"
                            + " elections: destroy one, or raise states= in the node's --client-token-file");
        }
    }

    private boolean isOpen(final StateName state) {
        return find(state).isPresent();
    }

    private Stream<StateName> openNames() {
        return open.groups().stream()
                .flatMap(group -> Stream.concat(types.keySet().stream(), Stream.of(Candidate.ELECTIONS))
                        .filter(kind -> group.startsWith(kind.prefix()))
                        .map(kind -> new StateName(kind, kind.nameOf(group))));
    }

    private void keep(final String group, final Question question) {
        keeping.orElseThrow().keep(group).ifPresent(why -> question.refuse(Refusal.TOO_MANY_STATES, why));
    }

    private void openTable(final String name, final Question question, final long nowNs) {
        if (keeping.isPresent()) {
            keep(LockEngine.TABLES.groupOf(name), question);
            return;
        }
        try {
            ownTables.put(name, new OwnTable(new LockType().open(node, name), nowNs));
        } catch (final IllegalStateException noRoom) {
            question.refuse(Refusal.TOO_MANY_STATES, noRoom.getMessage());
        }
    }

    /** Answers a call whose state has not appeared. */
    private void refuseAbsent(final Question question, final StateName state, final boolean mayCreate) {
        final ReplicaRegistry registry = NodeServices.of(node).registry();
        final Optional<String> delay = registry.reasonOf(state.group()).or(() -> registry.reasonOf(Keeping.KEEPERS));
        if (state.isTable()) {
            question.refuse(Refusal.STATE_NOT_SERVING, state + " is being opened");
        } else if (keeping.isEmpty()) {
            question.refuse(
                    Refusal.STATE_NOT_OPEN,
                    state + " is not open on node " + node.self() + ", which is no keeper: open the "
                            + state.kind().noun()
                            + " in its application, or set totemic.keep: yes in the corosync.conf of a daemon");
        } else if (mayCreate || delay.isPresent()) {
            question.refuse(
                    Refusal.STATE_NOT_SERVING,
                    state + " is being opened" + delay.map(why -> ": " + why).orElse(""));
        } else {
            question.refuse(Refusal.NO_SUCH_STATE, state + " does not exist, or was destroyed");
        }
    }

    /** A token that may not read the state with the bare name must not learn whether that exists. */
    void checkName(final Question question, final SessionCall.CheckName call) {
        final StateName state = call.state();
        final Optional<String> delay = NodeServices.of(node).registry().reasonOf(Keeping.KEEPERS);
        if (keeping.isEmpty() || find(state).isPresent() || !question.mayRead(call.bareName())) {
            question.answer(new Answer.Done());
        } else if (delay.isPresent()) {
            question.refuse(Refusal.STATE_NOT_SERVING, state + " is being opened: " + delay.get());
        } else {
            BareNames.refusalOf(node, state.kind(), state.name(), call.bareName())
                    .whenComplete((refusal, failure) -> question.answer(
                            failure == null
                                    ? refusal.<Answer>map(Refusal.PREFIX_HIDES_STATE::because)
                                            .orElseGet(Answer.Done::new)
                                    : Refusal.NODE_LEAVING.because("the node is leaving")));
        }
    }

    /** Answers who leads. Nobody does in an election that no node has open. */
    void tellLeader(final Question question, final LockCall.GetLeader call) {
        final ReplicaRegistry registry = NodeServices.of(node).registry();
        final Optional<String> delay =
                registry.reasonOf(call.state().group()).or(() -> registry.reasonOf(Keeping.KEEPERS));
        final Optional<TableCalls> table = table(call.state());
        if (table.isPresent()) {
            table.get()
                    .leader()
                    .whenComplete((leader, failure) -> question.answer(
                            failure == null
                                    ? Answer.Leading.of(leader)
                                    : Refusal.STATE_NOT_SERVING.because(call.state() + " does not serve"
                                            + delay.map(why -> ": " + why).orElse(""))));
        } else if (delay.isPresent()) {
            question.refuse(Refusal.STATE_NOT_SERVING, call.state() + " is being opened: " + delay.get());
        } else {
            NodeServices.of(node)
                    .groups(Set.of(call.state().group()))
                    .whenComplete((groups, failure) -> question.answer(
                            failure == null
                                            && groups.getOrDefault(call.state().group(), List.of())
                                                    .isEmpty()
                                    ? Answer.Leading.of(Optional.empty())
                                    : Refusal.STATE_NOT_OPEN.because(
                                            call.state() + " is open on other nodes, but not on node " + node.self())));
        }
    }

    void closeUnused(final Predicate<TableCalls> isInUse, final long nowNs) {
        requestedAtNs.keySet().removeIf(this::isOpen);
        ownTables.replaceAll((name, own) -> isInUse.test(own.table) ? new OwnTable(own.table, nowNs) : own);
        ownTables.values().stream()
                .filter(own -> nowNs - own.usedAtNs > UNUSED_NS)
                .forEach(own -> own.table.close());
        ownTables.values().removeIf(own -> own.table.isClosed());
    }

    boolean isIdle() {
        return ownTables.isEmpty();
    }
}
