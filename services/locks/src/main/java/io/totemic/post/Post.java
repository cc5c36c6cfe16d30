/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.post;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.async.CalledWrites;
import io.totemic.async.FailedWrites;
import io.totemic.async.OpenTerms;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.ReplicaDispatcher;
import io.totemic.calls.ServiceEnd;
import io.totemic.lock.Office;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Refusals;
import io.totemic.post.core.Frame;
import io.totemic.post.core.Outbox;
import io.totemic.replicated.StateKind;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Carries messages to the holders of the offices under one name, and their answers back. Safe from any thread. Source:
 * {@code docs/decisions/0183-messages-go-to-a-term.md}.
 */
@InternalApi
public final class Post<M, A> implements Recipients<M, A> {

    public static final StateKind TO_SINGLETON = new StateKind("singleton", "singleton", "totemic.to-one/");
    public static final StateKind TO_ENTITIES = new StateKind("entities", "entities", "totemic.to-role/");
    public static final StateKind TO_ROLES = new StateKind("roles", "roles", "totemic.to-role/");

    /** For a message, from its call to its answer. */
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    static final ServiceEnd CLOSED = ServiceEnd.Kind.CLOSED.because("it is closed on this node");

    /** Every node receives each message, so a large one would hold up all. */
    private static final int BYTES_MAX = 1024 * 1024;

    private static final int NAME_LENGTH_MAX = 1_024;

    private final PendingCalls calls = new PendingCalls();
    private final ActorRef<PostSignal> actor;
    private final PayloadCodec<M> messages;
    private final PayloadCodec<A> answers;
    private final UnaryOperator<String> officeOf;
    private final String title;
    private final CalledWrites writes;
    private final OpenTerms terms;
    private final FailedWrites failures;
    private final Map<Long, CompletableFuture<Void>> undrained = new ConcurrentSkipListMap<>();
    private final AtomicLong served = new AtomicLong();
    private volatile boolean hasStopped;
    private volatile Supplier<CompletionStage<?>> handOver = () -> CompletableFuture.completedFuture(null);

    /**
     * Joins the post of this name, which has the prefix of the node already.
     *
     * @param officeOf gives the office in which a recipient lives
     */
    public Post(
            final TotemicNode node,
            final StateKind kind,
            final String name,
            final Class<M> messages,
            final Class<A> answers,
            final UnaryOperator<String> officeOf) {
        this.messages = node.codecOf(messages);
        this.answers = node.codecOf(answers);
        this.officeOf = officeOf;
        title = kind.noun() + " " + name;
        writes = node.services().activities().writes();
        terms = node.services().activities().terms();
        failures = new FailedWrites(kind.noun(), name, writes);
        final var post = PostActor.create(node, kind.checkedGroupOf(name), calls);
        actor = node.services().spawn(post, "totemic-post", ReplicaDispatcher.PROPS);
        calls.callBackOn(node.services().callbacks());
        calls.connect(actor, new PostSignal.Attach(), CLOSED);
        final var _ = calls.whenStopped().thenRun(() -> {
            hasStopped = true;
            undrained.values().forEach(drained -> drained.complete(null));
        });
    }

    /** Sets what ends the offices of this node when the post is closed. */
    public void closeWith(final Supplier<CompletionStage<?>> ofOffices) {
        handOver = ofOffices;
    }

    /**
     * Takes the messages for this office until its term is over. The receiver must not block.
     *
     * @return completes on any thread when the term is over and its messages are answered or given up
     */
    public CompletionStage<?> serve(final String name, final Office office, final Consumer<Parcel<M, A>> receiver) {
        final CompletableFuture<Void> drained = new CompletableFuture<>();
        final Function<Frame.Letter, Parcel<?, ?>> deliver = letter -> {
            final Parcel<M, A> parcel = new Parcel<>(letter, office, messages, answers);
            receiver.accept(parcel);
            return parcel;
        };
        final long number = served.incrementAndGet();
        undrained.put(number, drained);
        final var _ = drained.thenRun(() -> undrained.remove(number));
        if (hasStopped) {
            drained.complete(null);
        }
        actor.tell(new PostSignal.Serve(name, office, deliver, drained));
        return drained.thenCompose(over -> office.whenOver());
    }

    @Override
    public CompletionStage<Void> tell(final String name, final M message) {
        return send(name, message, false, payload -> null);
    }

    @Override
    public CompletionStage<A> ask(final String name, final M message) {
        return send(name, message, true, this::answerIn);
    }

    private A answerIn(final byte[] payload) {
        try {
            return answers.decode(payload);
        } catch (final RuntimeException e) {
            throw new NotDoneException(
                    Reason.UNKNOWN, "the message was handled, but its answer cannot be decoded: " + e.getMessage());
        }
    }

    private <T> CompletionStage<T> send(
            final String name, final M message, final boolean wantsAnswer, final Function<byte[], T> read) {
        Objects.requireNonNull(message, "message");
        if (Objects.requireNonNull(name, "the name of the recipient").length() > NAME_LENGTH_MAX
                || !StandardCharsets.UTF_8.newEncoder().canEncode(name)) {
            throw new IllegalArgumentException(
                    "the name of a recipient must be whole text of at most " + NAME_LENGTH_MAX + " characters");
        }
        return failures.watch(Refusals.unlessUnsendable(() -> {
            if (writes.hasEnded()) {
                throw new NotDoneException(Reason.REFUSED, "this node is leaving, and would not wait for the answer");
            }
            // No release waits for a message, since its receiver may be waiting for that release.
            Refusals.beginWrite(terms, false).end();
            final var letter = new Outbox.Message(officeOf.apply(name), name, encoded(message), wantsAnswer);
            return calls.<T>call(
                    letter.payload().length,
                    PendingCalls.notDone(Reason.UNKNOWN),
                    call -> actor.tell(new PostSignal.Send(
                            letter,
                            call.reply()::isDone,
                            (outcome, payload) -> call.answer(() -> read.apply(orThrow(outcome, payload))))));
        }));
    }

    private byte[] encoded(final M message) {
        final byte[] payload = messages.encode(message);
        if (payload.length > BYTES_MAX) {
            throw new NotDoneException(
                    Reason.REFUSED,
                    "the message has " + payload.length + " bytes, must have at most " + BYTES_MAX
                            + ": put its data into a map, and send the key");
        }
        return payload;
    }

    private byte[] orThrow(final Frame.Outcome outcome, final byte[] payload) {
        return switch (outcome) {
            case DONE -> payload;
            case NOT_HANDLED -> throw failure(Reason.NOT_READY, "was not handled", payload);
            case REFUSED -> throw failure(Reason.REFUSED, "was not handled", payload);
            case UNKNOWN -> throw failure(Reason.UNKNOWN, "may have been handled", payload);
        };
    }

    private NotDoneException failure(final Reason reason, final String what, final byte[] why) {
        return new NotDoneException(
                reason, "the message to " + title + " " + what + ": " + new String(why, StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        final var _ = closeAsync();
    }

    @Override
    public CompletionStage<Done> closeAsync() {
        calls.refuse(CLOSED);
        return handOver.get().thenCompose(handedOver -> {
            actor.tell(new PostSignal.Close());
            return calls.whenStopped();
        });
    }
}
