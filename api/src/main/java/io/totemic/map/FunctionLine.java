/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Change;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The functions of one node or client that wait for one key. Those that wait together share a round: they run in order,
 * and one write of the last value confirms them all. That write is made only if the entry is still the one with which
 * the round began. Source: {@code docs/decisions/0158-functions-share-a-round.md}.
 *
 * <pre>
 * phase       input                          next
 * IDLE        a function is added            OBTAINING
 * OBTAINING   the entry                      DECIDING
 * DECIDING    the pass is over, or late      WRITING; OBTAINING if no function has changed the entry
 * WRITING     any outcome                    OBTAINING
 * </pre>
 *
 * <p>Instead of OBTAINING, the line becomes IDLE if it is empty, or while a slow function of the last round still runs.
 * Not thread-safe: the {@link Port} makes all calls one at a time.
 */
@InternalApi
public final class FunctionLine {

    /** The most functions in one round. */
    public static final int ROUND_MAX = 256;

    /** The longest time for which other writers give way to a line. */
    public static final Duration LONGEST_TURN = Duration.ofSeconds(5);

    private static final Duration SHORTEST_TURN = Duration.ofSeconds(1);

    /** A turn has room for the writes that were under way, and for a round after them. */
    private static final int ROUNDS_OF_TURN = 3;

    /** A turn delays other writers, so one lost round is not enough for it. */
    private static final int LOSSES_UNTIL_TURN = 2;

    /** After this time, the functions that have run do not wait for the others. */
    private static final Duration PASS_LIMIT = Duration.ofMillis(20);

    /** What a line needs from its node or client. */
    public interface Port {
        /**
         * Leads to {@link #onEntry} or {@link #onNoEntry}, after the line's turn has come if it needs one.
         *
         * @param needsRead whether the entry must be as recent as this call; otherwise the last known one will do
         */
        void obtain(KeyFunction<?> first, boolean needsRead);

        /**
         * Leads to {@link #onWritten}, {@link #onUnmet} or {@link #onNotDone}, also after {@link Attempt#end}.
         *
         * @param writers the functions whose changes this one stands for
         * @param spareRevisions so many revisions before that of the write must go to no other
         */
        Attempt write(Change change, List<KeyFunction<?>> writers, int spareRevisions);

        /** The function has its answer. */
        void onAnswered(KeyFunction<?> function);

        /** The line is empty, and is not used again. */
        void close();

        /** Runs the functions of calls that do not block. */
        Executor callbacks();

        /** Runs a step of the line later. Safe from any thread. */
        void soon(Runnable step);

        /** Runs a step of the line after this time. Returns what cancels the step. */
        Runnable after(Duration delay, Runnable step);

        long nowNs();
    }

    /** A write that is under way. */
    public interface Attempt {
        boolean mayBeMade();

        /** Sends the write no more. */
        void end();

        /** One of its callers is told that the outcome is unknown, and the write goes on for the others. */
        default void outliveCaller() {}
    }

    private enum Phase {
        IDLE,
        OBTAINING,
        DECIDING,
        WRITING
    }

    private final Port port;

    /** The functions in the order of their calls, with their numbers. */
    private final Map<KeyFunction<?>, Long> waiting = new LinkedHashMap<>();

    private Phase phase = Phase.IDLE;
    private long lastNumber;

    /** The functions up to this one were called before the last read or write was sent. */
    private long askedUpTo;

    /** The functions up to this one have a round each, because their shared write was refused. */
    private long aloneUpTo;

    private boolean needsRead;

    /** Functions that have left {@link #entry} as it is. A read that finds it again answers them. */
    private List<FunctionPass.Step> unconfirmed = List.of();

    private KeyFunction<?> asker;
    private Stored entry;
    private FunctionPass pass;
    private Runnable cancelLimit = () -> {};
    private List<FunctionPass.Step> written = List.of();
    private Attempt attempt;
    private int losses;
    private long roundBeganNs;
    private long lostRoundNs;
    private Optional<String> endedBecause = Optional.empty();
    private boolean isClosed;

    /** {@code knowsEntry} says whether the port has a recent entry before it has read one. */
    public FunctionLine(final Port port, final boolean knowsEntry) {
        this.port = port;
        needsRead = !knowsEntry;
    }

    public void add(final KeyFunction<?> function) {
        waiting.put(function, ++lastNumber);
        advance();
    }

    /** Whether the line has lost so often that other writers should give way. */
    public boolean wantsTurn() {
        return losses >= LOSSES_UNTIL_TURN;
    }

    /** For how long they should do so. */
    public int turnMs() {
        final long neededMs = TimeUnit.NANOSECONDS.toMillis(ROUNDS_OF_TURN * lostRoundNs);
        return (int) Math.min(SHORTEST_TURN.toMillis() + neededMs, LONGEST_TURN.toMillis());
    }

    private void advance() {
        if (phase != Phase.WRITING) {
            endedBecause.ifPresent(
                    why -> List.copyOf(waiting.keySet()).forEach(each -> fail(each, Reason.REFUSED, why)));
        }
        if (isClosed || phase == Phase.WRITING) {
            return;
        }
        if (waiting.isEmpty()) {
            isClosed = true;
            cancelLimit.run();
            port.close();
        } else if (phase == Phase.IDLE && (pass == null || !pass.isBusy())) {
            phase = Phase.OBTAINING;
            asker = waiting.keySet().iterator().next();
            askedUpTo = needsRead ? lastNumber : askedUpTo;
            port.obtain(asker, needsRead);
        }
    }

    /** The entry with which the round begins; null if there is none. */
    public void onEntry(final Stored current) {
        if (isClosed) {
            return;
        }
        final List<FunctionPass.Step> earlier = unconfirmed;
        unconfirmed = List.of();
        if (!earlier.isEmpty() && Objects.equals(versionOf(entry), versionOf(current))) {
            concludeUnchanged(earlier.stream()
                    .filter(step -> waiting.containsKey(step.function()))
                    .toList());
            return;
        }
        phase = Phase.DECIDING;
        needsRead = false;
        entry = current;
        roundBeganNs = port.nowNs();
        final List<KeyFunction<?>> functions = waiting.keySet().stream()
                .limit(waiting.values().iterator().next() <= aloneUpTo ? 1 : ROUND_MAX)
                .toList();
        final FunctionPass begun = new FunctionPass(functions, port.callbacks(), over -> port.soon(() -> onOver(over)));
        pass = begun;
        cancelLimit = functions.size() == 1 ? () -> {} : port.after(PASS_LIMIT, () -> onLate(begun));
        begun.begin(current);
    }

    private static Place versionOf(final Stored stored) {
        return stored == null ? null : stored.version();
    }

    /** The entry could not be read within the time of the function for which it was asked. */
    public void onNoEntry(final Reason reason, final String explanation) {
        fail(asker, reason, explanation);
        beginAgain(true);
    }

    private void onLate(final FunctionPass late) {
        if (isUnderWay(late) && late.onLate()) {
            conclude();
        }
    }

    private void onOver(final FunctionPass over) {
        if (isUnderWay(over)) {
            conclude();
        } else {
            advance();
        }
    }

    private boolean isUnderWay(final FunctionPass which) {
        return !isClosed && phase == Phase.DECIDING && which.equals(pass);
    }

    private void conclude() {
        cancelLimit.run();
        final List<FunctionPass.Step> steps = pass.close();
        dropGivenUp();
        final List<FunctionPass.Step> changing =
                steps.stream().filter(step -> step.change() != null).toList();
        if (!steps.stream().map(FunctionPass.Step::function).allMatch(waiting::containsKey)) {
            beginAgain(false);
        } else if (changing.isEmpty()) {
            concludeUnchanged(steps);
        } else {
            write(steps, changing);
        }
    }

    /** No pass would ever run these functions, and their owner may not have heard of their callers yet. */
    private void dropGivenUp() {
        waiting.keySet().stream()
                .limit(ROUND_MAX)
                .filter(KeyFunction::isOver)
                .toList()
                .forEach(function -> fail(function, Reason.NOT_READY, "the caller has given up"));
    }

    /** No write confirms the entry, so it counts only for the functions that were called before it was asked for. */
    private void concludeUnchanged(final List<FunctionPass.Step> steps) {
        final List<KeyFunction<?>> confirmed = steps.stream()
                .<KeyFunction<?>>map(FunctionPass.Step::function)
                .filter(function -> waiting.get(function) <= askedUpTo)
                .toList();
        confirmed.forEach(function -> succeed(function, null));
        unconfirmed = steps.subList(confirmed.size(), steps.size());
        beginAgain(!unconfirmed.isEmpty());
    }

    private void write(final List<FunctionPass.Step> steps, final List<FunctionPass.Step> changing) {
        phase = Phase.WRITING;
        written = steps;
        askedUpTo = lastNumber;
        final Change change = changing.stream()
                .map(FunctionPass.Step::change)
                .reduce(Change::followedBy)
                .orElseThrow();
        final List<KeyFunction<?>> writers = changing.stream()
                .<KeyFunction<?>>map(FunctionPass.Step::function)
                .toList();
        // A blocking call returns no version, so its change needs no revision of its own.
        final int spareRevisions = writers.get(0).isBlocking() ? 0 : writers.size() - 1;
        attempt = port.write(change.ifStill(entry), writers, spareRevisions);
    }

    public void onWritten(final Place version) {
        long later = written.stream().filter(step -> step.change() != null).count();
        for (final FunctionPass.Step step : written) {
            succeed(
                    step.function(),
                    step.change() == null ? null : new Place(version.life(), version.index() - --later));
        }
        // Slow functions share no round, and each would otherwise lose twice before it gets a turn.
        losses = pass.isLate() ? Math.min(losses, LOSSES_UNTIL_TURN) : 0;
        beginAgain(false);
    }

    /** Another writer has changed the entry during the round. */
    public void onUnmet() {
        losses++;
        lostRoundNs = port.nowNs() - roundBeganNs;
        beginAgain(false);
    }

    /** A refusal may be due to one function alone, such as one whose value does not fit into the map. */
    public void onNotDone(final Reason reason, final String explanation) {
        final List<KeyFunction<?>> writers = written.stream()
                .filter(step -> step.change() != null)
                .<KeyFunction<?>>map(FunctionPass.Step::function)
                .toList();
        if (reason == Reason.UNKNOWN || written.size() == 1) {
            writers.forEach(function -> fail(function, reason, explanation));
        } else {
            aloneUpTo = written.stream()
                    .mapToLong(step -> waiting.getOrDefault(step.function(), 0L))
                    .max()
                    .orElseThrow();
        }
        beginAgain(true);
    }

    private void beginAgain(final boolean withRead) {
        phase = Phase.IDLE;
        needsRead = withRead;
        written = List.of();
        advance();
    }

    /** Whether the port has a request of this function, whose outcome says more than {@link #expire} can. */
    public boolean awaitsPort(final KeyFunction<?> function) {
        return (phase == Phase.OBTAINING && function.equals(asker)) || isWriting(function);
    }

    private boolean isWriting(final KeyFunction<?> function) {
        return written.stream().anyMatch(step -> step.function().equals(function));
    }

    /** Why a function that waits has no answer yet, although the map serves. */
    public String whyLate(final KeyFunction<?> function) {
        if (!waiting.keySet().iterator().next().equals(function) && !(pass != null && pass.isAt(function))) {
            return "the earlier functions on this key have not ended within the timeout";
        }
        return losses == 0
                ? "the entry was not read, or the function has not returned, within the timeout"
                : "others have changed the entry during each of " + losses + " attempts until the timeout";
    }

    /** The time of the call is over, or its caller has gone. It fails for this reason, unless it may have written. */
    public void expire(final KeyFunction<?> function, final Reason reason, final String explanation) {
        if (!waiting.containsKey(function)) {
            return;
        }
        if (written.stream().anyMatch(step -> step.function().equals(function) && step.change() != null)) {
            expireWriter(function, reason, explanation);
            return;
        }
        fail(function, reason, explanation);
        if (phase == Phase.DECIDING && pass.isAt(function)) {
            conclude();
        } else {
            advance();
        }
    }

    private void expireWriter(final KeyFunction<?> function, final Reason reason, final String explanation) {
        final Attempt shared = attempt;
        if (!shared.mayBeMade()) {
            fail(function, reason, explanation);
            shared.end();
        } else if (written.stream()
                .anyMatch(step -> step.change() != null
                        && !step.function().equals(function)
                        && waiting.containsKey(step.function()))) {
            shared.outliveCaller();
            fail(function, Reason.UNKNOWN, "it was sent, but not confirmed in time");
        } else {
            shared.end();
        }
    }

    /** Refuses all functions, except that those of a write under way first wait for its outcome. */
    public void end(final String why) {
        endedBecause = Optional.of(why);
        List.copyOf(waiting.keySet()).stream()
                .filter(function -> !isWriting(function))
                .forEach(function -> fail(function, Reason.REFUSED, why));
        advance();
    }

    private void succeed(final KeyFunction<?> function, final Place version) {
        if (waiting.remove(function) != null) {
            function.succeed(version);
            port.onAnswered(function);
        }
    }

    private void fail(final KeyFunction<?> function, final Reason reason, final String explanation) {
        if (waiting.remove(function) != null) {
            function.fail(reason, explanation);
            port.onAnswered(function);
        }
    }
}
