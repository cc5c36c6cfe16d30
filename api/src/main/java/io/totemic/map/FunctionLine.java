/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Reach;
import io.totemic.protocol.Invariants;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Functions of one node or client that need the same keys. Those that wait together share a round: they run in order,
 * and one write of their changes confirms them all. That write is made only if all that they have read is still as it
 * was when the round began. Sources: {@code docs/decisions/0158-functions-share-a-round.md} and
 * {@code docs/decisions/0194-transactions.md}.
 *
 * <pre>
 * phase       input                          next
 * IDLE        a function is added            OBTAINING
 * OBTAINING   the entries                    DECIDING
 * DECIDING    the pass is over, or late      WRITING; OBTAINING if nothing was changed, or a new transaction gives way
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

    /** Transactions that lose so often need other keys each time, so only a turn at the whole map helps them. */
    private static final int LOSSES_UNTIL_WHOLE_MAP = 8;

    /** After this time, the functions that have run do not wait for the others. */
    private static final Duration PASS_LIMIT = Duration.ofMillis(20);

    /** What a line needs from its node or client. */
    public interface Port {
        /**
         * Leads to {@link #onEntries} or {@link #onNoEntries}, after the line's turn has come if it needs one.
         *
         * @param needsRead whether the entries must be as recent as this call; otherwise the last known ones will do
         */
        void obtain(FunctionCall<?> first, boolean needsRead);

        /** Whether other lines are known to have asked for a turn at keys that this write changes. */
        default boolean isClaimed(final EncodedWrites writes) {
            return false;
        }

        /**
         * Leads to {@link #onWritten}, {@link #onUnmet} or {@link #onNotDone}, also after {@link Attempt#end}.
         *
         * @param writers the functions whose changes this write stands for
         */
        Attempt write(EncodedWrites writes, List<FunctionCall<?>> writers);

        /** The function has its answer. */
        void onAnswered(FunctionCall<?> function);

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

    final FunctionCall.Kind kind;

    private final FunctionLines lines;
    private final Optional<EncodedKey> key;
    private final Port port;

    /** The functions in the order of their calls, with their numbers. */
    private final Map<FunctionCall<?>, Long> waiting = new LinkedHashMap<>();

    private Phase phase = Phase.IDLE;
    private long lastNumber;

    /** The functions up to this one were called before the last read or write was sent. */
    private long askedUpTo;

    /** The functions up to this one have a round each, because their shared write was refused. */
    private long aloneUpTo;

    private boolean needsRead;

    /** Functions that have changed nothing. A read that finds the same values again answers them. */
    private List<FunctionPass.Step> unconfirmed = List.of();

    private FunctionCall<?> asker;
    private Moment moment;

    /** Whether this is the line of one transaction, whose keys are not known yet. */
    private boolean isNew;

    private FunctionPass pass;
    private Runnable cancelLimit = () -> {};
    private List<FunctionPass.Step> written = List.of();
    private Attempt attempt;
    private int losses;
    private long roundBeganNs;
    private long lostRoundNs;
    private Optional<String> endedBecause = Optional.empty();
    private boolean isClosed;

    FunctionLine(
            final FunctionLines lines,
            final Optional<EncodedKey> key,
            final FunctionCall.Kind kind,
            final boolean isNew,
            final Function<FunctionLine, Port> ports) {
        this.lines = lines;
        this.key = key;
        this.kind = kind;
        this.isNew = isNew;
        port = ports.apply(this);
    }

    void add(final FunctionCall<?> function) {
        waiting.put(function, ++lastNumber);
        advance();
    }

    /** The key of a line of updates; empty for one of transactions. */
    public Optional<EncodedKey> key() {
        return key;
    }

    private List<FunctionCall<?>> nextRound() {
        return waiting.entrySet().stream()
                .limit(waiting.isEmpty() || waiting.values().iterator().next() <= aloneUpTo ? 1 : ROUND_MAX)
                .<FunctionCall<?>>map(Map.Entry::getKey)
                .toList();
    }

    /** What the next round is likely to read. */
    public Wanted wanted() {
        return key.map(Wanted::of)
                .orElseGet(() -> Wanted.ofAll(Stream.concat(
                                nextRound().stream().map(FunctionCall::wanted),
                                losses >= LOSSES_UNTIL_WHOLE_MAP ? Stream.of(Wanted.ALL) : Stream.empty())
                        .toList()));
    }

    /** The keys at which the next round needs its turn. */
    public Reach reach() {
        if (key.isPresent()) {
            return Reach.of(key.get().bytes());
        }
        return losses >= LOSSES_UNTIL_WHOLE_MAP
                ? Reach.ALL
                : Reach.ofAll(nextRound().stream().map(FunctionCall::reach));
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
            lines.unregister(this);
            port.close();
        } else if (phase == Phase.IDLE && (pass == null || !pass.isBusy())) {
            phase = Phase.OBTAINING;
            asker = waiting.keySet().iterator().next();
            askedUpTo = needsRead ? lastNumber : askedUpTo;
            port.obtain(asker, needsRead);
        }
    }

    /** The entries that follow may be older than the last answer, so they confirm no function. */
    public void onOutdated() {
        askedUpTo = 0;
    }

    /** The entries that follow are read now, and so confirm all functions that have been called. */
    public void onReading() {
        askedUpTo = lastNumber;
    }

    /** The entries with which the round begins. */
    public void onEntries(final Moment current) {
        if (isClosed) {
            return;
        }
        final List<FunctionPass.Step> earlier = unconfirmed;
        unconfirmed = List.of();
        if (!earlier.isEmpty() && earlier.stream().allMatch(step -> step.run().isCurrentIn(current))) {
            concludeUnchanged(earlier.stream()
                    .filter(step -> waiting.containsKey(step.function()))
                    .toList());
            return;
        }
        phase = Phase.DECIDING;
        needsRead = false;
        moment = current;
        roundBeganNs = port.nowNs();
        final List<FunctionCall<?>> functions = nextRound();
        final FunctionPass begun = new FunctionPass(functions, port.callbacks(), over -> port.soon(() -> onOver(over)));
        pass = begun;
        cancelLimit = functions.size() == 1 ? () -> {} : port.after(PASS_LIMIT, () -> onLate(begun));
        begun.begin(current);
    }

    /** The entries could not be read, or not within the time of the function for which they were asked. */
    public void onNoEntries(final Reason reason, final String explanation) {
        if (reason == Reason.REFUSED && key.isEmpty() && nextRound().size() > 1) {
            // The keys of one transaction may be at fault, or their entries may be too large only together.
            aloneUpTo = lastNumber;
        } else {
            fail(asker, reason, explanation);
        }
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
        final List<FunctionPass.Step> complete =
                steps.stream().filter(step -> step.run().isComplete()).toList();
        if (!steps.stream().map(FunctionPass.Step::function).allMatch(waiting::containsKey)) {
            beginAgain(false);
        } else if (complete.stream().noneMatch(FunctionPass.Step::hasChanges)) {
            if (complete.isEmpty()
                    && steps.stream().anyMatch(step -> step.function().isOutrun())) {
                countLoss();
            }
            concludeUnchanged(complete);
        } else {
            writeOrGiveWay(complete);
        }
    }

    /** No pass would ever run these functions, and their owner may not have heard of their callers yet. */
    private void dropGivenUp() {
        waiting.keySet().stream()
                .limit(ROUND_MAX)
                .filter(FunctionCall::isOver)
                .toList()
                .forEach(function -> fail(function, Reason.NOT_READY, "the caller has given up"));
    }

    /** No write confirms the entry, so it counts only for the functions that were called before it was asked for. */
    private void concludeUnchanged(final List<FunctionPass.Step> steps) {
        final List<FunctionCall<?>> confirmed = steps.stream()
                .<FunctionCall<?>>map(FunctionPass.Step::function)
                .filter(function -> waiting.get(function) <= askedUpTo)
                .toList();
        confirmed.forEach(function -> succeed(function, null));
        unconfirmed = steps.subList(confirmed.size(), steps.size());
        beginAgain(!unconfirmed.isEmpty());
    }

    /** The pass may have gone beyond these steps, so its own workspace cannot give the write. */
    private void writeOrGiveWay(final List<FunctionPass.Step> steps) {
        final Workspace round = new Workspace(moment);
        for (final FunctionPass.Step step : steps) {
            Invariants.check(step.run().isCurrentIn(round), "a function has run on other entries than its round");
            round.absorb(step.run());
        }
        final boolean mayGiveWay = isNew;
        isNew = false;
        final Optional<FunctionLine> rival = mayGiveWay ? lines.writerOf(round.readKeys(), kind) : Optional.empty();
        if (rival.isPresent()) {
            waiting.remove(asker);
            lines.enter(asker, rival.get());
            beginAgain(false);
            return;
        }
        if (key.isEmpty()) {
            lines.register(this, round.changedKeys());
        }
        final EncodedWrites writes = round.toWrites();
        if (mayGiveWay && port.isClaimed(writes)) {
            beginAgain(false);
        } else {
            write(steps, writes);
        }
    }

    private void write(final List<FunctionPass.Step> steps, final EncodedWrites writes) {
        phase = Phase.WRITING;
        written = steps;
        askedUpTo = lastNumber;
        final List<FunctionCall<?>> writers = writers();
        final int spareRevisions = writers.get(0).returnsVersion() ? writers.size() - 1 : 0;
        attempt = port.write(writes.sparing(spareRevisions), writers);
    }

    private List<FunctionCall<?>> writers() {
        return written.stream()
                .filter(FunctionPass.Step::hasChanges)
                .<FunctionCall<?>>map(FunctionPass.Step::function)
                .toList();
    }

    public void onWritten(final Place version) {
        long later = written.stream().filter(FunctionPass.Step::hasChanges).count();
        for (final FunctionPass.Step step : written) {
            succeed(step.function(), step.hasChanges() ? new Place(version.life(), version.index() - --later) : null);
        }
        // Slow functions share no round, and each would otherwise lose twice before it gets a turn.
        losses = pass.isLate() ? Math.min(losses, LOSSES_UNTIL_TURN) : 0;
        beginAgain(false);
    }

    /** Another writer has changed an entry during the round. */
    public void onUnmet() {
        countLoss();
        beginAgain(false);
    }

    private void countLoss() {
        losses++;
        lostRoundNs = port.nowNs() - roundBeganNs;
    }

    /** Grows with each round that is lost, until one is written. */
    public int losses() {
        return losses;
    }

    /** A refusal may be due to one function alone, such as one whose value does not fit into the map. */
    public void onNotDone(final Reason reason, final String explanation) {
        if (reason == Reason.UNKNOWN || written.size() == 1) {
            writers().forEach(function -> fail(function, reason, explanation));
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
        moment = null;
        advance();
    }

    /** Whether the port has a request of this function, whose outcome says more than {@link #expire} can. */
    public boolean awaitsPort(final FunctionCall<?> function) {
        return (phase == Phase.OBTAINING && function.equals(asker)) || isWriting(function);
    }

    private boolean isWriting(final FunctionCall<?> function) {
        return written.stream().anyMatch(step -> step.function().equals(function));
    }

    /** Why a function that waits has no answer yet, although the map serves. */
    public String whyLate(final FunctionCall<?> function) {
        if (!waiting.keySet().iterator().next().equals(function) && !(pass != null && pass.isAt(function))) {
            return "the earlier functions on this key have not ended within the timeout";
        }
        final String read = key.isPresent() ? "the entry" : "an entry";
        return losses == 0
                ? read + " was not read, or the function has not returned, within the timeout"
                : "others have changed " + read + " during each of " + losses + " attempts until the timeout";
    }

    /** The time of the call is over, or its caller has gone. It fails for this reason, unless it may have written. */
    public void expire(final FunctionCall<?> function, final Reason reason, final String explanation) {
        if (!waiting.containsKey(function)) {
            return;
        }
        if (written.stream().anyMatch(step -> step.function().equals(function) && step.hasChanges())) {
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

    private void expireWriter(final FunctionCall<?> function, final Reason reason, final String explanation) {
        final Attempt shared = attempt;
        if (!shared.mayBeMade()) {
            fail(function, reason, explanation);
            shared.end();
        } else if (written.stream()
                .anyMatch(step -> step.hasChanges()
                        && !step.function().equals(function)
                        && waiting.containsKey(step.function()))) {
            shared.outliveCaller();
            fail(function, Reason.UNKNOWN, "it was sent, but not confirmed in time");
        } else {
            shared.end();
        }
    }

    /** Refuses all functions, except that those of a write under way first wait for its outcome. */
    void end(final String why) {
        endedBecause = Optional.of(why);
        List.copyOf(waiting.keySet()).stream()
                .filter(function -> !isWriting(function))
                .forEach(function -> fail(function, Reason.REFUSED, why));
        advance();
    }

    private void succeed(final FunctionCall<?> function, final Place version) {
        if (waiting.remove(function) != null) {
            function.succeed(version);
            lines.onAnswered(function);
            port.onAnswered(function);
        }
    }

    private void fail(final FunctionCall<?> function, final Reason reason, final String explanation) {
        if (waiting.remove(function) != null) {
            function.fail(reason, explanation);
            lines.onAnswered(function);
            port.onAnswered(function);
        }
    }
}
