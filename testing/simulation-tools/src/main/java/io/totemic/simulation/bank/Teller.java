/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.bank;

import io.totemic.client.Coordinator;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.SharedMap;
import io.totemic.map.Transaction;
import io.totemic.replicated.Place;
import io.totemic.simulation.bank.Book.Session;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The application on one start of a node, or in one client. It calls in bursts, whose functions share rounds. */
final class Teller {
    private static final int PENDING_MAX = 8;
    private static final int ADDRESSES_OF_BRANCH = 8;
    private static final int PAGE_MAX = 12;

    final Business business;

    private final String name;
    private final Bank bank;
    private final SplittableRandom random;
    private final BooleanSupplier isAlive;

    /** Each run that writes adds its number here. Nothing reads that in a transaction, so it causes no conflict. */
    private final SharedMap<Long, String> journal;

    private int pending;

    Teller(
            final String name,
            final Bank bank,
            final Coordinator coordinator,
            final SplittableRandom random,
            final BooleanSupplier isAlive) {
        this.name = name;
        this.bank = bank;
        this.random = random;
        this.isAlive = isAlive;
        business = new Business(coordinator);
        journal = business.store.map("journal", Long.class, String.class);
    }

    boolean isAlive() {
        return isAlive.getAsBoolean();
    }

    boolean isIdle() {
        return pending == 0;
    }

    void callBurst(final int branches) {
        for (int left = random.nextInt(1, PENDING_MAX); left > 0 && pending < PENDING_MAX; left--) {
            callAny(branches);
        }
    }

    private void callAny(final int branches) {
        final String branch = random.nextInt(branches) + "/";
        final String account = branch + anyNumber();
        final String casual = branch + random.nextInt(Business.REGULARS, Business.NUMBERS);
        final String other = random.nextInt(branches) + "/" + anyNumber();
        final String address = random.nextInt(branches * ADDRESSES_OF_BRANCH) + "@example.org";
        final int amount = random.nextInt(1, Business.CREDIT);
        final boolean coin = random.nextBoolean();
        final String purged = random.nextBoolean() ? branch : account + "/";
        switch (random.nextInt(24)) {
            case 0, 1, 2 -> call("opening " + casual, in -> business.open(in, casual, address, coin));
            case 3, 4, 5 -> call("closing " + casual, in -> business.close(in, casual));
            case 6 -> call("move of " + account, in -> business.move(in, account, address));
            case 7 -> call("purge of " + purged, in -> business.purge(in, purged, coin));
            case 8 -> call("condensing for " + account, in -> business.condense(in, account));
            case 9 -> call("report of " + branch, in -> business.report(in, account));
            case 10 -> call("look at " + account, in -> business.look(in, account));
            case 11 -> audit();
            default ->
                call("transfer from " + account + " to " + other, in -> business.transfer(in, account, other, amount));
        }
    }

    private int anyNumber() {
        return random.nextInt(random.nextInt(4) == 0 ? Business.NUMBERS : Business.REGULARS);
    }

    Call found(final int branches) {
        return call("founding", in -> business.found(in, branches));
    }

    Call audit() {
        final int pageSize = random.nextInt(PAGE_MAX / 3, PAGE_MAX);
        return call(
                "audit",
                in -> business.audit(in, pageSize)
                        .ifPresent(broken -> bank.note("Rules: " + in.run() + " finds that " + broken)));
    }

    Call greet() {
        return call("greeting", business::greet);
    }

    private Call call(final String what, final Consumer<Session> function) {
        final Ledger ledger = bank.ledger();
        final Call call = ledger.onCalled(name, what);
        pending++;
        business.store
                .transact(transaction -> run(transaction, ledger.onRun(call), function))
                .whenComplete((run, failure) -> {
                    pending--;
                    // The actors of a crashed node still see their end, but nobody hears of that.
                    if (isAlive()) {
                        ledger.onAnswered(call, failure == null ? returned(call, run) : failed(call, failure));
                    }
                });
        return call;
    }

    private long run(final Transaction transaction, final Run run, final Consumer<Session> function) {
        bank.count("runs of functions");
        function.accept(new Session(transaction, run));
        if (run.hasWrites()) {
            journal.put(transaction, run.number, "");
        }
        return run.number;
    }

    private Call.Outcome returned(final Call call, final long run) {
        final Run last = call.runs.getLast();
        requireLast(call, run);
        bank.count(last.sends() ? "transfers" : last.hasWrites() ? "other writes" : "reads");
        return Call.Outcome.RETURNED;
    }

    private Call.Outcome failed(final Call call, final Throwable failure) {
        final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof Business.Declined declined) {
            requireLast(call, declined.run);
            bank.count("functions that threw");
            return Call.Outcome.THROWN;
        }
        if (cause instanceof NotDoneException notDone) {
            bank.onNotDone(call, notDone);
            return notDone.reason() == Reason.UNKNOWN ? Call.Outcome.OPEN : Call.Outcome.NOT_DONE;
        }
        bank.note("Answers: " + call + " has failed with " + cause);
        return Call.Outcome.OPEN;
    }

    private void requireLast(final Call call, final long run) {
        if (run != call.runs.getLast().number) {
            bank.note("Answers: " + call + " has the result of run " + run + ", which is not its last");
        }
    }

    /** Lets the queue take no more jobs, or lifts that limit. */
    CompletionStage<Void> limitQueue(final boolean isFull) {
        pending++;
        return business.jobs.setLimitBytes(isFull ? 1 : 0).whenComplete((done, failure) -> pending--);
    }

    /** The runs that are committed, with the places of their commits. */
    CompletionStage<SortedMap<Long, Place>> readJournal() {
        return journal.read().thenApply(snapshot -> {
            final SortedMap<Long, Place> places = new TreeMap<>();
            snapshot.forEach((run, entry) -> places.put(run, entry.version()));
            return places;
        });
    }

    @Override
    public String toString() {
        return name;
    }
}
