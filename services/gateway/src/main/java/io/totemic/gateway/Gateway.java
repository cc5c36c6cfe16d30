/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.WireJson;
import io.totemic.map.Reason;
import io.totemic.memory.Pool;
import io.totemic.memory.Weight;
import io.totemic.spi.StateTypes;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Acts on one node for clients. It takes their calls, whatever has carried them, and answers each of them. Safe from
 * any thread. Source: {@code docs/decisions/0112-clients.md}.
 */
@InternalApi
public final class Gateway implements AutoCloseable {
    /** Reads the calls of all types on the class path. */
    public static final WireJson CALLS = new WireJson(
            StateTypes.ALL.stream().flatMap(type -> type.calls().stream()).toList());

    /** How long {@link #dismissClients} takes on a healthy node, at most. */
    public static final Duration DISMISSED_WITHIN = Duration.ofSeconds(35);

    private static final int PENDING_CALLS_MAX = 8_192;

    /** Opens the state of a group on a keeper, or says why it does not. */
    public interface Keeping {
        Optional<String> keep(String group);
    }

    private final TotemicNode node;
    private final ActorRef<GatewaySignal> actor;
    private final Map<Long, List<CompletableFuture<Answer>>> pending = new LinkedHashMap<>();
    private final AtomicLong lastBatch = new AtomicLong();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final Map<String, Integer> pendingByTenant = new HashMap<>();
    private int pendingCalls;
    private boolean hasStopped;

    /** Without {@code keeping}, clients can use only the maps that the application has opened on this node. */
    public Gateway(final TotemicNode node, final Optional<Keeping> keeping) {
        this(node, keeping, UUID::randomUUID);
    }

    /** With the secrets of sessions from this source, so that a simulation can be repeated. */
    public Gateway(final TotemicNode node, final Optional<Keeping> keeping, final Supplier<UUID> secrets) {
        this(node, keeping, secrets, () -> false);
    }

    /** The same on a node that admits no further session while it {@code isCrowded}. */
    public Gateway(
            final TotemicNode node,
            final Optional<Keeping> keeping,
            final Supplier<UUID> secrets,
            final BooleanSupplier isCrowded) {
        this.node = node;
        final Sessions.Door door = new Sessions.Door(secrets, isCrowded);
        actor = node.services().spawn(GatewayActor.create(node, keeping, door, this::onStopped), "totemic-gateway");
    }

    /** The id of this node, as clients write it. */
    public String node() {
        return Long.toString(node.self().unsigned());
    }

    /** Makes the calls in their order. Completes when all have their answers, on a thread that must not be held up. */
    public CompletionStage<List<Answer>> call(final List<Call> calls) {
        return call(calls, Rights.ALL);
    }

    /** The same for a client with these rights. */
    public CompletionStage<List<Answer>> call(final List<Call> calls, final Rights rights) {
        return call(calls, rights, () -> "");
    }

    /** The same for a client whose address operators should see. */
    public CompletionStage<List<Answer>> call(
            final List<Call> calls, final Rights rights, final Supplier<String> address) {
        final List<Question> questions = calls.stream()
                .map(call -> new Question(call, rights, address, new CompletableFuture<>()))
                .toList();
        final List<CompletableFuture<Answer>> answers =
                questions.stream().map(Question::answer).toList();
        // Leases must be renewed also while writers keep the node busy.
        final boolean isUrgent = calls.size() == 1
                && (calls.get(0) instanceof Call.InSession
                        || calls.get(0) instanceof SessionCall.CheckStates
                        || calls.get(0) instanceof SessionCall.ResumeSession);
        final long batch = lastBatch.incrementAndGet();
        if (admit(batch, rights.name(), answers, isUrgent)) {
            actor.tell(new GatewaySignal.Batch(questions));
        } else {
            questions.forEach(question -> question.refuse(
                    Refusal.NODE_BUSY,
                    "the node has too many calls pending, at most " + PENDING_CALLS_MAX
                            + ", or has ended: try again, with fewer at once"));
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> {
                    forget(batch, rights.name());
                    return answers.stream().map(CompletableFuture::join).toList();
                });
    }

    private synchronized boolean admit(
            final long batch,
            final String tenant,
            final List<CompletableFuture<Answer>> answers,
            final boolean isUrgent) {
        final Pool pool = Pool.giving(Weight.TENANT, isUrgent ? 2 * PENDING_CALLS_MAX : PENDING_CALLS_MAX);
        if (hasStopped || !pool.admits(Weight.TENANT, pendingCalls, pendingByTenant.getOrDefault(tenant, 0), 1)) {
            return false;
        }
        pending.put(batch, answers);
        count(tenant, answers.size());
        return true;
    }

    private synchronized void forget(final long batch, final String tenant) {
        Optional.ofNullable(pending.remove(batch)).ifPresent(answers -> count(tenant, -answers.size()));
    }

    private void count(final String tenant, final int calls) {
        pendingCalls += calls;
        pendingByTenant.merge(tenant, calls, Integer::sum);
    }

    private void onStopped() {
        final List<CompletableFuture<Answer>> left;
        synchronized (this) {
            hasStopped = true;
            left = pending.values().stream().flatMap(List::stream).toList();
        }
        stopped.complete(null);
        left.forEach(answer -> answer.complete(new Answer.NotDone(Reason.UNKNOWN, "the node has ended")));
    }

    /**
     * Admits no further client, and asks the present ones to move a few at a time. Completes when the node may leave.
     */
    public CompletionStage<Void> dismissClients() {
        final CompletableFuture<Void> over = new CompletableFuture<>();
        actor.tell(new GatewaySignal.Dismiss(over));
        return over.applyToEither(stopped, done -> null);
    }

    /** Asks all clients to move. The gateway stops when their sessions are closed or have run out. */
    @Override
    public void close() {
        actor.tell(new GatewaySignal.Close());
    }
}
