/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.async.Deadline;
import io.totemic.async.PendingWrite;
import io.totemic.async.Reply;
import io.totemic.calls.LocalCalls;
import io.totemic.calls.PendingCalls;
import io.totemic.map.BlockingCall;
import io.totemic.map.Decision;
import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.EntryCodec;
import io.totemic.map.ForeignKeys;
import io.totemic.map.FunctionCall;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Snapshot;
import io.totemic.map.Work;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import io.totemic.map.engine.MapSignal.CallRead;
import io.totemic.map.engine.MapSignal.CallUpdate;
import io.totemic.map.engine.MapSignal.CallWrite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;

/** A blocking call to the map of this node. */
final class LocalCall<K, V> implements BlockingCall<K, V> {
    /** The actor is as patient with other calls, however short their timeout is. */
    private static final Duration SHORTEST = Duration.ofMillis(20);

    /** How long the actor may take to say what became of a request whose time is over. */
    private static final Duration VERDICT_WITHIN = Duration.ofSeconds(1);

    /** A request on its way. Completing {@code interest} asks the actor to end it. */
    private record Sent<T>(Reply<T> reply, Reply<?> interest, Reason ifUnanswered) {}

    private final MapCalls<K, V> calls;
    private final Deadline deadline;
    private final Optional<PendingWrite> write;
    private boolean hasSent;

    LocalCall(final MapCalls<K, V> calls, final Duration timeout, final Optional<PendingWrite> write) {
        this.calls = calls;
        this.write = write;
        deadline =
                Deadline.after(Collections.max(List.of(SHORTEST, Collections.min(List.of(timeout, calls.timeout())))));
    }

    @Override
    public EntryCodec<K, V> codec() {
        if (calls.codec() == null) {
            // The actor tells it before its first answer.
            read();
        }
        return calls.codec();
    }

    @Override
    public Optional<Stored> find(final EncodedKey key) {
        return ForeignKeys.find(key, read().state());
    }

    @Override
    public int size() {
        return read().size();
    }

    private Snapshot<K, V> read() {
        final Snapshot<K, V> leased = calls.leased();
        if (leased == null) {
            return read(false);
        }
        calls.meter().onLeasedRead();
        return leased;
    }

    @Override
    public Snapshot<K, V> readInOrder() {
        return read(true);
    }

    private Snapshot<K, V> read(final boolean isOrdered) {
        return calls.meter()
                .await(
                        LocalCalls.Kind.MAP_READ,
                        () -> MapCalls.orThrow(await(this.<ReplicatedMap.ReadReply<K, V>>send(
                                0,
                                Reason.NOT_READY,
                                (call, interest) ->
                                        new CallRead<>(isOrdered, interest, reply -> call.answer(() -> reply))))));
    }

    @Override
    public MapResult write(final EncodedWrites writes) {
        return calls.meter()
                .await(LocalCalls.Kind.MAP_WRITE, () -> await(send(writes)).orThrow());
    }

    @Override
    public List<MapResult> writeEach(final List<EncodedWrites> all) {
        return calls.meter().await(LocalCalls.Kind.MAP_WRITE, () -> awaitEach(all));
    }

    private List<MapResult> awaitEach(final List<EncodedWrites> all) {
        final List<Sent<WriteOutcome>> sent = new ArrayList<>();
        try {
            all.forEach(writes -> sent.add(send(writes)));
            return sent.stream().map(each -> await(each).orThrow()).toList();
        } finally {
            sent.stream().filter(each -> !each.reply.isDone()).forEach(each -> each.interest.cancel(false));
        }
    }

    private Sent<WriteOutcome> send(final EncodedWrites writes) {
        calls.onWrite(writes.changes());
        return sendWrite(
                writes.bytes(),
                (call, interest) -> new CallWrite<>(
                        () -> writes,
                        MapSignal.Writer.BLOCKING,
                        write.map(PendingWrite::scope),
                        interest,
                        outcome -> call.answer(() -> outcome)));
    }

    @Override
    public <T> T update(final EncodedKey key, final Function<Stored, Decision<T>> function) {
        return transact(Work.update(() -> key, function));
    }

    <T> T transact(final Work<T> work) {
        return calls.meter().await(MapCalls.kindOf(work), () -> run(work));
    }

    private <T> T run(final Work<T> work) {
        final BlockingQueue<Runnable> steps = new LinkedBlockingQueue<>();
        final Sent<T> sent = sendWrite(0, (call, interest) -> {
            final FunctionCall<T> function = new FunctionCall<>(work, Optional.of(steps::add), new LocalCaller<>(call));
            final Snapshot<K, V> local = calls.latest();
            // An update may have to wait behind others on its key, which would change what it has seen.
            if (work.key().isEmpty() && local.isServing()) {
                function.rehearse(local.state());
            }
            return new CallUpdate<>(write.map(PendingWrite::scope), interest, function);
        });
        final Reply<T> reply = sent.reply;
        final var _ = reply.whenComplete((result, failure) -> steps.add(() -> {}));
        try {
            while (!reply.isDone() && !deadline.isOver()) {
                final Runnable step = steps.poll(deadline.left().toNanos(), TimeUnit.NANOSECONDS);
                if (step != null && !deadline.isOver()) {
                    step.run();
                }
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return await(sent);
    }

    /** The request may outlast this call, if that is interrupted or its time is over. */
    private <T> Sent<T> sendWrite(
            final long bytes, final BiFunction<PendingCalls.Call<T>, Reply<?>, MapSignal<K, V>> message) {
        final Sent<T> sent = send(bytes, Reason.UNKNOWN, message);
        write.map(PendingWrite::request).ifPresent(request -> {
            final var _ = sent.reply.whenComplete((result, failure) -> request.end());
        });
        return sent;
    }

    private <T> Sent<T> send(
            final long bytes,
            final Reason ifUnanswered,
            final BiFunction<PendingCalls.Call<T>, Reply<?>, MapSignal<K, V>> message) {
        if (deadline.isOver() && hasSent) {
            throw new NotDoneException(Reason.NOT_READY, "the timeout of the map is over");
        }
        hasSent = true;
        final Reply<Void> interest = new Reply<>();
        try {
            return new Sent<>(
                    calls.pending()
                            .callBlocking(
                                    bytes,
                                    deadline,
                                    PendingCalls.<T>notDone(ifUnanswered),
                                    call -> calls.tell(message.apply(call, interest))),
                    interest,
                    ifUnanswered);
        } catch (final InterruptedException e) {
            throw BlockingCall.interrupted();
        }
    }

    private <T> T await(final Sent<T> sent) {
        try {
            if (!sent.reply.isDone() && !deadline.await(sent.reply)) {
                sent.interest.cancel(false);
                if (!Deadline.after(VERDICT_WITHIN).await(sent.reply)) {
                    throw new NotDoneException(sent.ifUnanswered, "the map has not answered within its timeout");
                }
            }
            return sent.reply.join();
        } catch (final InterruptedException e) {
            sent.interest.cancel(false);
            throw BlockingCall.interrupted();
        } catch (final CompletionException e) {
            throw BlockingCall.rethrown(e.getCause());
        }
    }
}
