/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Looks for an order of a history's operations in which a single client could have received the same answers, and in
 * which an operation that was answered before another was called comes before it.
 *
 * <p>Operations without an answer may come anywhere after their call, or nowhere. They are what makes the search long,
 * so at first none of them is allowed between two answered ones, then more and more. Each comes only directly before
 * the answered operation that needs it.
 *
 * <p>Source: Wing, Gong: Testing and Verifying Concurrent Objects; Lowe: Testing for Linearizability, for remembering
 * what was tried.
 */
public final class LinearizabilityChecker<S, I, O> {

    private static final int STATES_MAX = 1_000_000;
    private static final int SUCCESSION_MAX = 8;

    private final SequentialModel<S, I, O> model;

    /** For histories of what this model describes. */
    public LinearizabilityChecker(final SequentialModel<S, I, O> model) {
        this.model = model;
    }

    private record Visited(BitSet answered, Object state, int succession) {}

    private static final class Frame<S> {
        private final Frame<S> before;
        private final S state;
        private final int succession;
        private final int chosen;
        private final List<Integer> candidates;
        private int next;

        private Frame(
                final Frame<S> before,
                final S state,
                final int succession,
                final int chosen,
                final List<Integer> candidates) {
            this.before = before;
            this.state = state;
            this.succession = succession;
            this.chosen = chosen;
            this.candidates = candidates;
        }
    }

    /** Returns what is wrong with the history; null if it is linearizable. */
    public String mistakeOf(final List<Operation<I, O>> history) {
        final List<Operation<I, O>> sorted = new ArrayList<>(history);
        sorted.sort(Comparator.comparingLong(Operation::calledNs));
        final int unanswered =
                (int) sorted.stream().filter(each -> !each.isAnswered()).count();
        Search search = null;
        for (int succession = 0; succession <= Math.min(unanswered, SUCCESSION_MAX); succession++) {
            search = new Search(sorted, succession);
            final Boolean isFound = search.run();
            if (Boolean.TRUE.equals(isFound)) {
                return null;
            }
            if (isFound == null) {
                return "the search was given up after " + STATES_MAX + " states; so far it is " + search.mistake();
            }
        }
        return search.mistake();
    }

    private final class Search {
        private final List<Operation<I, O>> operations;
        private final int successionMax;
        private final int answered;
        private final BitSet done = new BitSet();
        private final BitSet withoutAnswer = new BitSet();

        /** For each position, the sets of unanswered operations that were used to reach it. */
        private final Map<Visited, List<BitSet>> visited = new HashMap<>();

        private int states;
        private int doneAnswered;
        private int bestAnswered = -1;
        private BitSet best = new BitSet();
        private S bestState;
        private int firstOpen;

        Search(final List<Operation<I, O>> operations, final int successionMax) {
            this.operations = operations;
            this.successionMax = successionMax;
            answered = (int) operations.stream().filter(Operation::isAnswered).count();
            for (int i = 0; i < operations.size(); i++) {
                withoutAnswer.set(i, !operations.get(i).isAnswered());
            }
        }

        /** Whether there is an order; null if the search was given up. */
        Boolean run() {
            final ArrayDeque<Frame<S>> stack = new ArrayDeque<>();
            stack.push(new Frame<>(null, model.initialState(), 0, -1, candidates(model.initialState())));
            while (!stack.isEmpty()) {
                final Frame<S> frame = stack.peek();
                if (doneAnswered == answered) {
                    return true;
                }
                if (doneAnswered > bestAnswered) {
                    bestAnswered = doneAnswered;
                    best = (BitSet) done.clone();
                    bestState = frame.state;
                }
                if (frame.next == frame.candidates.size()) {
                    stack.pop();
                    takeBack(frame.chosen);
                    continue;
                }
                final int candidate = frame.candidates.get(frame.next++);
                final Frame<S> after = tryNext(frame, candidate);
                if (after != null) {
                    stack.push(after);
                }
                if (states > STATES_MAX) {
                    return null;
                }
            }
            return false;
        }

        private Frame<S> tryNext(final Frame<S> frame, final int candidate) {
            final Operation<I, O> operation = operations.get(candidate);
            final int succession = operation.isAnswered() ? 0 : frame.succession + 1;
            if (succession > successionMax || (operation.isAnswered() && !fits(operation, frame.state))) {
                return null;
            }
            final S state = model.next(frame.state, operation.input());
            if (!operation.isAnswered() && state.equals(frame.state)) {
                // Without effect, so it may as well not have happened.
                return null;
            }
            if (operation.isAnswered() && followsNeedlessOne(operation, frame, state)) {
                return null;
            }
            done.set(candidate);
            if (!visit(state, succession)) {
                done.clear(candidate);
                return null;
            }
            doneAnswered += operation.isAnswered() ? 1 : 0;
            return new Frame<>(frame, state, succession, candidate, candidates(state));
        }

        private boolean fits(final Operation<I, O> operation, final S state) {
            return Objects.equals(model.output(state, operation.input()), operation.output());
        }

        /**
         * Whether one of the unanswered operations directly before this answered one could as well come after it, or
         * nowhere. The search tries that order too.
         */
        private boolean followsNeedlessOne(final Operation<I, O> operation, final Frame<S> last, final S result) {
            final ArrayDeque<I> between = new ArrayDeque<>();
            for (Frame<S> frame = last; frame.succession > 0; frame = frame.before) {
                final I unanswered = operations.get(frame.chosen).input();
                S without = frame.before.state;
                for (final I input : between) {
                    without = model.next(without, input);
                }
                if (fits(operation, without)) {
                    final S after = model.next(without, operation.input());
                    if (after.equals(result) || model.next(after, unanswered).equals(result)) {
                        return true;
                    }
                }
                between.addFirst(unanswered);
            }
            return false;
        }

        /** Returns false if this position was tried before with at least the same unanswered operations to spare. */
        private boolean visit(final S state, final int succession) {
            final BitSet position = (BitSet) done.clone();
            position.andNot(withoutAnswer);
            final BitSet spare = (BitSet) withoutAnswer.clone();
            spare.andNot(done);
            final List<BitSet> earlier =
                    visited.computeIfAbsent(new Visited(position, state, succession), first -> new ArrayList<>(1));
            if (earlier.stream().anyMatch(used -> !used.intersects(spare))) {
                return false;
            }
            final BitSet used = (BitSet) withoutAnswer.clone();
            used.and(done);
            earlier.add(used);
            states++;
            return true;
        }

        private void takeBack(final int chosen) {
            if (chosen >= 0) {
                done.clear(chosen);
                doneAnswered -= operations.get(chosen).isAnswered() ? 1 : 0;
                firstOpen = Math.min(firstOpen, chosen);
            }
        }

        /**
         * The operations that may come next: those that were called before any open one was answered. Answered ones
         * come first, and among them those that leave this state as it is. If a write went ahead of a read of this
         * state, the search would return to that read only after it has tried all orders of what overlaps with it.
         */
        @SuppressWarnings("MixedMutabilityReturnType") // callers only read it
        private List<Integer> candidates(final S state) {
            firstOpen = done.nextClearBit(firstOpen);
            long firstAnswerNs = Operation.NEVER;
            final List<Integer> open = new ArrayList<>();
            final List<Integer> unanswered = new ArrayList<>();
            for (int i = firstOpen; i < operations.size(); i = done.nextClearBit(i + 1)) {
                final Operation<I, O> operation = operations.get(i);
                if (operation.calledNs() > firstAnswerNs) {
                    break;
                }
                firstAnswerNs = Math.min(firstAnswerNs, operation.answeredNs());
                (operation.isAnswered() ? open : unanswered).add(i);
            }
            final long limitNs = firstAnswerNs;
            open.removeIf(i -> operations.get(i).calledNs() > limitNs);
            for (final int each : open) {
                final Operation<I, O> operation = operations.get(each);
                if (model.isReadOnly(operation.input(), operation.output()) && fits(operation, state)) {
                    // Any order that has this operation later stays right if it comes now.
                    return List.of(each);
                }
            }
            open.sort(Comparator.comparing((Integer i) -> changes(i, state))
                    .thenComparingLong(i -> operations.get(i).answeredNs()));
            open.addAll(unanswered);
            return open;
        }

        private boolean changes(final int operation, final S state) {
            return !model.next(state, operations.get(operation).input()).equals(state);
        }

        String mistake() {
            final StringBuilder text = new StringBuilder("not linearizable, with up to " + successionMax
                    + " unanswered operations in direct succession: in the best order " + bestAnswered + " of "
                    + answered
                    + " answered operations lead to " + bestState + ", after which none of these is possible:");
            int shown = 0;
            for (int i = best.nextClearBit(0); i < operations.size() && shown < 10; i = best.nextClearBit(i + 1)) {
                if (operations.get(i).isAnswered()) {
                    text.append("\n  ").append(operations.get(i));
                    shown++;
                }
            }
            return text.toString();
        }
    }
}
