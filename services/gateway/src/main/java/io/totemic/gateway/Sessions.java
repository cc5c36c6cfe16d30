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
import io.totemic.memory.Pool;
import io.totemic.memory.Weight;
import io.totemic.protocol.ClusterId;
import io.totemic.replicated.StateKind;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.NodeServices;
import io.totemic.spi.Visit;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The sessions that one node has at the moment: opens, finds and ends them. Part of the actor. */
final class Sessions {

    private static final int SESSIONS_MAX = 2_048;
    private static final int LOCKS_MAX = 16_384;

    /** What sessions share with the rest of the actor. {@code onNews} receives the name of a session on any thread. */
    record Parts(
            TotemicNode node,
            Map<StateKind, ClientRequests> types,
            Watches watches,
            RunningCalls running,
            Resumptions resumptions,
            Consumer<String> onNews) {}

    /** Where the secrets of new sessions come from, and whether their connections would find no room. */
    record Door(Supplier<UUID> secrets, BooleanSupplier isCrowded) {}

    private final Parts parts;
    private final Door door;
    private final Map<String, ClientSession> byId = new LinkedHashMap<>();
    private final Map<Long, ClientSession> lastingByKey = new HashMap<>();

    /** How many sessions the node had when it last admitted one without being crowded. */
    private int uncrowdedSessions;

    Sessions(final Parts parts, final Door door) {
        this.parts = parts;
        this.door = door;
    }

    /** Null if there is none. */
    ClientSession find(final String id) {
        return byId.get(id);
    }

    /** A copy. */
    List<ClientSession> all() {
        return List.copyOf(byId.values());
    }

    boolean isEmpty() {
        return byId.isEmpty();
    }

    /** Why the clients of this node cannot request so many more locks; empty if they can. */
    Optional<Answer> refusalOfLocks(final Rights rights, final int more) {
        return Pool.giving(Weight.TENANT, LOCKS_MAX)
                        .admits(
                                Weight.TENANT,
                                byId.values().stream()
                                        .mapToLong(ClientSession::locks)
                                        .sum(),
                                sessionsOf(rights)
                                        .mapToLong(ClientSession::locks)
                                        .sum(),
                                more)
                ? Optional.empty()
                : Optional.of(Refusal.TOO_MANY_LOCKS.because("the clients of one node can hold or request at most "
                        + LOCKS_MAX + " locks: release some, or add a node"));
    }

    Optional<Answer> refusalOfSession(final Rights rights) {
        final long own = sessionsOf(rights).count();
        if (!door.isCrowded.getAsBoolean()) {
            uncrowdedSessions = byId.size();
        } else if (!Pool.giving(Weight.TENANT, Math.min(uncrowdedSessions, byId.size()))
                .admits(Weight.TENANT, byId.size(), own, 1)) {
            return Optional.of(Refusal.TOO_MANY_SESSIONS.because("the node has " + byId.size()
                    + " clients, and no room for the connections of another: give it more heap, or add a node"));
        }
        final int ending = parts.types.values().stream()
                .mapToInt(ClientRequests::endingSessions)
                .sum();
        return Pool.giving(Weight.TENANT, SESSIONS_MAX).admits(Weight.TENANT, (long) byId.size() + ending, own, 1)
                ? Optional.empty()
                : Optional.of(Refusal.TOO_MANY_SESSIONS.because(
                        "the node has " + SESSIONS_MAX + " sessions: use one client in each process"));
    }

    private Stream<ClientSession> sessionsOf(final Rights rights) {
        return byId.values().stream().filter(session -> session.ofTypes.tenant().equals(rights.name()));
    }

    Answer open(final SessionCall.OpenSession call, final Rights rights, final long nowNs) {
        final int version = Math.min(Call.VERSION, Objects.requireNonNullElse(call.version(), Call.VERSION));
        final UUID secret = door.secrets.get();
        if (call.timeoutMs() == null) {
            return opened(add(secret.toString(), secret, rights, Optional.empty(), nowNs), version);
        }
        final SessionId id = new SessionId(secret, Duration.ofMillis(call.timeoutMs()), 1);
        return opened(
                add(id.toString(), secret, rights, Optional.of(id.identity(rights, call.name())), nowNs), version);
    }

    Answer resume(final SessionCall.ResumeSession call, final Rights rights, final long nowNs) {
        final SessionId id = SessionId.parse(call.session())
                .map(last -> last.inEpoch(call.epoch()))
                .orElse(null);
        if (id == null) {
            return Refusal.NOT_RESUMABLE.because("only a session that was opened as resumable can be resumed");
        }
        final List<Call.Access> accesses = Resumptions.accessesOf(call);
        final Optional<Call.Access> withdrawn =
                accesses.stream().filter(access -> !rights.allow(access)).findFirst();
        if (withdrawn.isPresent()) {
            return new Answer.SessionEnded(rights.refusalOf(withdrawn.get()));
        }
        final Visit.Identity identity = id.identity(rights, call.name());
        final Optional<Visits> before =
                Optional.ofNullable(lastingByKey.get(identity.key())).flatMap(known -> known.visits);
        if (byId.containsKey(id.toString())
                || before.filter(known -> known.identity.epoch() >= id.epoch()).isPresent()) {
            return Refusal.OLD_EPOCH.because("the session has been resumed with this epoch, or a later one");
        }
        final Optional<Answer> noRoom = before.isPresent() ? Optional.empty() : refusalOfSession(rights);
        Optional.ofNullable(lastingByKey.get(identity.key())).ifPresent(known -> end(known, Visit.Ending.MOVED));
        return noRoom.or(() -> refusalOfLocks(rights, call.locks().size())).orElseGet(() -> {
            final ClientSession session = add(id.toString(), door.secrets.get(), rights, Optional.of(identity), nowNs);
            accesses.forEach(access -> session.owner.onUsed(access, rights));
            parts.resumptions.resume(call, session, session.visits.orElseThrow());
            // This call does not say which version the client speaks, so it may be told a later one.
            return opened(session, Call.VERSION);
        });
    }

    /** {@code random} keeps any session of an earlier process or gateway from being mistaken for this one. */
    private ClientSession add(
            final String id,
            final UUID random,
            final Rights rights,
            final Optional<Visit.Identity> lasting,
            final long nowNs) {
        final var ofTypes = new ClientRequests.Session(
                random.getMostSignificantBits(), () -> parts.onNews.accept(id), rights.name());
        final ClientSession session =
                new ClientSession(id, rights, ofTypes, lasting, parts.watches, parts.types.values(), nowNs);
        byId.put(id, session);
        lasting.ifPresent(identity -> lastingByKey.put(identity.key(), session));
        return session;
    }

    private Answer opened(final ClientSession session, final int version) {
        final ClusterId cluster =
                NodeServices.of(parts.node).registry().keeping().cluster();
        return new Answer.SessionOpened(
                session.id,
                parts.node.self().unsigned(),
                session.timeout().toMillis(),
                version,
                session.visits.map(any -> true).orElse(null),
                cluster.isKnown() ? cluster.toString() : null);
    }

    /** Closes a lasting session in any epoch, even if this node has never had it. "Done" waits for its states. */
    CompletionStage<Answer> close(final SessionId id, final SessionCall.CloseSession call, final Rights rights) {
        final Visit.Identity identity = id.identity(rights, null);
        final Set<StateName> names = new LinkedHashSet<>(Objects.requireNonNullElse(call.states(), List.of()));
        final ClientSession here = lastingByKey.get(identity.key());
        if (here == null) {
            return parts.resumptions.close(identity, names);
        }
        final Visits visits = here.visits.orElseThrow();
        names.removeAll(visits.lost());
        if (visits.identity.epoch() < id.epoch() || !visits.haveLeftEarlierHosts()) {
            names.addAll(visits.states());
            end(here, Visit.Ending.MOVED);
            return parts.resumptions.close(identity, names);
        }
        // All open writes of the session are on this node, which stops them first.
        names.removeAll(visits.states());
        end(here, Visit.Ending.CLOSED);
        return visits.whenGone()
                .thenCombine(
                        new ClosedSession(identity).endIn(parts.resumptions.open(names)),
                        (gone, goneElsewhere) -> new Answer.Done());
    }

    void end(final ClientSession session, final Visit.Ending how) {
        byId.remove(session.id);
        session.visits.ifPresent(visits -> lastingByKey.remove(visits.identity.key()));
        // Before its locks pass on.
        session.visits.ifPresent(Visits::stopWrites);
        parts.running.cancelAllOf(session.id);
        for (final ClientRequests type : parts.types.values()) {
            if (how == Visit.Ending.MOVED) {
                type.onMoved(session.ofTypes);
            } else {
                type.onEnded(session.ofTypes, how == Visit.Ending.CLOSED);
            }
        }
        session.end(how);
    }
}
