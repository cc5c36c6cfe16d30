/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.bank;

import io.totemic.client.Coordinator;
import io.totemic.map.SharedStore;
import io.totemic.queue.WorkQueue;
import io.totemic.simulation.bank.Book.Session;
import io.totemic.topic.Topic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The functions of the bank. An account has a key such as {@code 2/5}: its branch and its number there.
 *
 * <ul>
 *   <li>All balances and the reserve add up to nothing.
 *   <li>No two accounts have the same address.
 *   <li>The accounts 0 and 1 of a branch, 2 and 3, and so on, share one credit. Write skew would exceed it.
 *   <li>A branch has only so many accounts. A phantom would exceed that.
 * </ul>
 */
final class Business {
    static final String STORE = "bank";
    static final int NUMBERS = 6;

    /** So many accounts of a branch are never closed. The others compete for the one place that is left. */
    static final int REGULARS = 3;

    static final int CREDIT = 100;

    private static final int ACCOUNTS_MAX = REGULARS + 1;
    private static final String RESERVE = "reserve";

    /** {@code run} makes each value unique. Those of the other maps recur, as they do in applications. */
    record Account(long balance, String address, long run) {}

    /** What a function throws after it has written. */
    static final class Declined extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final long run;

        Declined(final Session in) {
            super("declined", null, false, false);
            run = in.run().number;
        }
    }

    final SharedStore store;
    final WorkQueue<Long> jobs;
    final Topic<Long> events;

    private final Book<Account> accounts;
    private final Book<String> addresses;
    private final Book<Integer> receipts;
    private final Book<Long> totals;

    Business(final Coordinator coordinator) {
        store = coordinator.store(STORE);
        jobs = coordinator.queue("statements", Long.class);
        events = coordinator.topic("transfers", Long.class);
        accounts = new Book<>(store, "accounts", Account.class);
        addresses = new Book<>(store, "addresses", String.class);
        receipts = new Book<>(store, "receipts", Integer.class);
        totals = new Book<>(store, "totals", Long.class);
    }

    private static String branchOf(final String account) {
        return account.substring(0, account.length() - 1);
    }

    private static String partnerOf(final String account) {
        return branchOf(account) + (Integer.parseInt(account.substring(account.length() - 1)) ^ 1);
    }

    /** Its job and its event also make keepers create the queue and the topic. */
    void found(final Session in, final int branches) {
        for (int number = 0; number < branches * REGULARS; number++) {
            open(in, number / REGULARS + "/" + number % REGULARS, number + "@example.org", true);
        }
        announce(in);
    }

    void open(final Session in, final String account, final String address, final boolean byCount) {
        if (accounts.get(in, account).isPresent() || addresses.get(in, address).isPresent()) {
            return;
        }
        accounts.put(in, account, new Account(0, address, in.run().number));
        addresses.put(in, address, account);
        final int count = byCount
                ? accounts.count(in, branchOf(account))
                : accounts.page(in, branchOf(account), "", ACCOUNTS_MAX + 1).size();
        if (count > ACCOUNTS_MAX) {
            throw new Declined(in);
        }
    }

    /** The reserve takes over the balance. */
    void close(final Session in, final String account) {
        accounts.get(in, account).ifPresent(closed -> {
            accounts.remove(in, account);
            addresses.remove(in, closed.address);
            receipts.removePrefix(in, account + "/");
            totals.put(in, RESERVE, totals.get(in, RESERVE).orElse(0L) + closed.balance);
            requireCredit(in, account);
        });
    }

    void move(final Session in, final String account, final String address) {
        final Optional<Account> before = accounts.get(in, account);
        if (before.isPresent() && addresses.get(in, address).isEmpty()) {
            addresses.remove(in, before.get().address);
            addresses.put(in, address, account);
            accounts.put(in, account, new Account(before.get().balance, address, in.run().number));
        }
    }

    void transfer(final Session in, final String from, final String to, final int amount) {
        if (accounts.getAll(in, List.of(from, to)).size() == 2) {
            add(in, from, -amount);
            add(in, to, amount);
            receipts.put(in, from + "/" + in.run().number, amount);
            announce(in);
            requireCredit(in, from);
        }
    }

    private void add(final Session in, final String account, final int amount) {
        final Account before = accounts.get(in, account).orElseThrow();
        accounts.put(in, account, new Account(before.balance + amount, before.address, in.run().number));
    }

    private void requireCredit(final Session in, final String account) {
        if (sumOf(accounts.getAll(in, List.of(account, partnerOf(account)))) < -CREDIT) {
            throw new Declined(in);
        }
    }

    private static long sumOf(final Map<String, Account> some) {
        return some.values().stream().mapToLong(Account::balance).sum();
    }

    /** A write with a job and an event that no rule can decline. */
    void greet(final Session in) {
        totals.put(in, "greetings", totals.get(in, "greetings").orElse(0L) + 1);
        announce(in);
    }

    private void announce(final Session in) {
        jobs.put(in.transaction(), in.run().number);
        events.publish(in.transaction(), "", in.run().number);
        in.run().onSent();
    }

    /** Removes the receipts of an account or a branch unread. It may then read around the hole that it has made. */
    void purge(final Session in, final String prefix, final boolean looksBack) {
        receipts.removePrefix(in, prefix);
        if (looksBack) {
            receipts.put(in, prefix + "left", receipts.count(in, ""));
            receipts.page(in, "", "", ACCOUNTS_MAX);
        }
    }

    /** Replaces the first receipts of a branch by their sum, so its write depends on the values of a full page. */
    void condense(final Session in, final String account) {
        final Map<String, Integer> first = receipts.page(in, branchOf(account), "", 2);
        first.keySet().forEach(key -> receipts.remove(in, key));
        receipts.put(in, account + "/sum", first.values().stream().reduce(0, Integer::sum));
    }

    /** Stores the sum of a branch, so its write depends on values that it has read only in pages. */
    void report(final Session in, final String account) {
        totals.put(in, branchOf(account), sumOf(accounts.all(in, branchOf(account), 3)));
    }

    void look(final Session in, final String account) {
        accounts.get(in, account).ifPresent(found -> addresses.get(in, found.address));
        receipts.count(in, account + "/");
    }

    /** Reads the whole bank. Returns the first rule that is broken. */
    Optional<String> audit(final Session in, final int pageSize) {
        final Map<String, Account> all = accounts.all(in, "", pageSize);
        final Map<String, String> index = addresses.all(in, "", pageSize);
        final long reserve = totals.all(in, "", pageSize).getOrDefault(RESERVE, 0L);
        receipts.all(in, "", Integer.MAX_VALUE);
        if (sumOf(all) + reserve != 0) {
            return Optional.of("the reserve of " + reserve + " does not balance " + all);
        }
        if (index.size() != all.size()
                || !all.keySet().stream().allMatch(key -> key.equals(index.get(all.get(key).address)))) {
            return Optional.of("the index " + index + " is not that of " + all);
        }
        final Map<String, Long> sizes =
                all.keySet().stream().collect(Collectors.groupingBy(Business::branchOf, Collectors.counting()));
        final Account none = new Account(0, "", 0);
        return all.keySet().stream()
                .filter(key -> sizes.get(branchOf(key)) > ACCOUNTS_MAX
                        || all.get(key).balance + all.getOrDefault(partnerOf(key), none).balance < -CREDIT)
                .findFirst()
                .map(key -> "account " + key + " exceeds its credit or the size of its branch in " + all);
    }
}
