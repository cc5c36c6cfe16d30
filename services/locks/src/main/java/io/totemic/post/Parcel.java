/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.post;

import io.totemic.PayloadCodec;
import io.totemic.annotation.InternalApi;
import io.totemic.async.CalledWrites;
import io.totemic.async.Stay;
import io.totemic.lock.Office;
import io.totemic.post.core.Frame;
import io.totemic.post.core.Frame.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A letter on its way from the post to the application's code. It is either handled or given up, and has one result.
 * Safe from any thread.
 */
@InternalApi
public final class Parcel<M, A> {

    /** What the sender is told. */
    record Result(Outcome outcome, byte[] payload) {}

    /** The step of the application. Its stage has the answer, if one is wanted. */
    @FunctionalInterface
    public interface Step<M, A> {
        CompletionStage<A> handle(M message) throws Exception;
    }

    final CompletableFuture<Result> result = new CompletableFuture<>();

    private final Frame.Letter letter;
    private final Office office;
    private final PayloadCodec<M> messages;
    private final PayloadCodec<A> answers;
    private final CompletableFuture<byte[]> answer = new CompletableFuture<>();
    private final AtomicBoolean isClaimed = new AtomicBoolean();

    Parcel(
            final Frame.Letter letter,
            final Office office,
            final PayloadCodec<M> messages,
            final PayloadCodec<A> answers) {
        this.letter = letter;
        this.office = office;
        this.messages = messages;
        this.answers = answers;
    }

    public String key() {
        return letter.key();
    }

    public boolean wantsAnswer() {
        return letter.wantsAnswer();
    }

    /** Whether a step has begun, or the letter is given up. */
    public boolean isClaimed() {
        return isClaimed.get();
    }

    public boolean isOver() {
        return result.isDone();
    }

    /** Runs the step on this thread, unless the letter is given up. The sender hears of it after the step's writes. */
    public void handle(final Step<M, A> step) {
        if (!office.mayFinish()) {
            giveUp("the term of its receiver has ended");
        }
        if (isClaimed.getAndSet(true)) {
            return;
        }
        final M message;
        try {
            message = messages.decode(letter.payload());
        } catch (final RuntimeException unreadable) {
            fail(Outcome.REFUSED, "its receiver cannot decode it: " + unreadable.getMessage());
            return;
        }
        final Consumer<A> encode = value -> answer.complete(wantsAnswer() ? answers.encode(value) : new byte[0]);
        // The stages of Pekko would otherwise run this on the common pool, perhaps after the receiver has stopped.
        final var _ = CalledWrites.runTerm(
                        List.<Stay>of(office), () -> step.handle(message).thenAcceptAsync(encode, Runnable::run))
                .handle((done, failure) -> failure == null
                        ? result.complete(new Result(Outcome.DONE, answer.join()))
                        : fail(Outcome.UNKNOWN, "its receiver has failed with " + causeOf(failure)));
    }

    private static Throwable causeOf(final Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** No answer will come any more. One that has come still waits for the writes of its step. */
    public void onReceiverStopped(final String how) {
        if (!answer.isDone()) {
            giveUp("its receiver has " + how);
        }
    }

    /** No step begins from now on, and the sender waits no longer. Does nothing if there is a result. */
    public void giveUp(final String why) {
        fail(isClaimed.getAndSet(true) ? Outcome.UNKNOWN : Outcome.NOT_HANDLED, why);
    }

    private boolean fail(final Outcome outcome, final String why) {
        return result.complete(new Result(outcome, why.getBytes(StandardCharsets.UTF_8)));
    }
}
