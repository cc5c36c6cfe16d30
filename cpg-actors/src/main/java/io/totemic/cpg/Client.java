/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg;

import io.totemic.protocol.group.ChangeReason;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.MemberListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A member on this node: its listener, the callers that wait for its join or its leave, and the events to report next.
 * Used only on the ring loop.
 */
final class Client {

    private final MemberListener listener;
    private final ActorRef<?> owner;
    private final String group;
    private final List<CompletableFuture<GroupMember>> joined = new ArrayList<>(1);
    private final List<CompletableFuture<Done>> left = new ArrayList<>(1);
    private final List<Runnable> watchers = new ArrayList<>(0);
    private final CreditLine onCredit = new CreditLine();
    private List<MemberEvent> unreported = new ArrayList<>();
    private MemberEvent.ConfigurationChanged lastChange;
    private boolean hasJoined;

    Client(final Cpg.Join join) {
        listener = join.listener();
        owner = join.owner();
        group = join.group();
        joined.add(join.joined());
    }

    /** The actor whose end is that of the member; null if there is none. */
    ActorRef<?> owner() {
        return owner;
    }

    String group() {
        return group;
    }

    CreditLine onCredit() {
        return onCredit;
    }

    /** Whether the actor of this client asks for the same group again. */
    boolean isRepeatedBy(final Cpg.Join join) {
        return listener instanceof ActorListener && listener.equals(join.listener()) && group.equals(join.group());
    }

    void awaitJoined(final CompletableFuture<GroupMember> future) {
        joined.add(future);
    }

    boolean hasJoined() {
        return hasJoined;
    }

    /** Returns the futures that are waiting for the join. */
    List<CompletableFuture<GroupMember>> onJoined() {
        hasJoined = true;
        final List<CompletableFuture<GroupMember>> waiting = List.copyOf(joined);
        joined.clear();
        return waiting;
    }

    /** The members as the listener has last heard of them, in the form of its own join. */
    Optional<MemberEvent> ownJoinAgain(final GroupMember self) {
        return Optional.ofNullable(lastChange)
                .map(last -> new MemberEvent.ConfigurationChanged(
                        group,
                        last.configuration(),
                        last.members(),
                        new TreeMap<>(Map.of(self, ChangeReason.JOIN)),
                        new TreeMap<>()));
    }

    /** Completes {@code future} when the member has left, for whatever reason. */
    void awaitLeft(final CompletableFuture<Done> future) {
        left.add(future);
    }

    /** Futures to complete when the member has left. */
    List<CompletableFuture<Done>> left() {
        return left;
    }

    /** What runs on the ring loop when the member has left. */
    List<Runnable> watchers() {
        return watchers;
    }

    /** Adds an event; returns whether it is the first since the last report. */
    boolean add(final MemberEvent event) {
        if (event instanceof MemberEvent.ConfigurationChanged changed) {
            lastChange = changed;
        }
        unreported.add(event);
        return unreported.size() == 1;
    }

    /** Reports the added events to the listener. */
    void tell() {
        if (unreported.size() == 1) {
            listener.onEvents(List.of(unreported.remove(0)));
            return;
        }
        final List<MemberEvent> events = unreported;
        unreported = new ArrayList<>();
        listener.onEvents(events);
    }
}
