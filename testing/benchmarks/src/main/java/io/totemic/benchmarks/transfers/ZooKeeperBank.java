/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.transfers;

import io.totemic.benchmarks.harness.Site;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/** One {@code multi} reads both accounts from the own server, and a second one writes them if their versions hold. */
final class ZooKeeperBank implements Bank {
    /** The class with ZooKeeper's own constant does not compile without warnings, and the client refuses List.of. */
    private static final List<ACL> OPEN =
            Collections.singletonList(new ACL(ZooDefs.Perms.ALL, new Id("world", "anyone")));

    private final ZooKeeper client;

    ZooKeeperBank(final Site site) throws Exception {
        client = site.startZooKeeper().getZookeeperClient().getZooKeeper();
    }

    private static String pathOf(final int account) {
        return "/account-" + account;
    }

    @Override
    public void open() throws KeeperException, InterruptedException {
        client.multi(IntStream.range(0, ACCOUNTS)
                .mapToObj(account ->
                        Op.create(pathOf(account), Bank.bytesOf(OPENING_BALANCE), OPEN, CreateMode.PERSISTENT))
                .toList());
    }

    @Override
    public void transfer(final int from, final int to, final Tactic tactic)
            throws KeeperException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            // A stale read only fails the write, so no sync comes before it.
            final List<OpResult.GetDataResult> both = read(IntStream.of(from, to));
            try {
                client.multi(List.of(add(from, both.getFirst(), -1), add(to, both.getLast(), 1)));
                return;
            } catch (final KeeperException.BadVersionException conflict) {
                if (tactic.backsOff) {
                    Tactic.backOff(attempt);
                }
            }
        }
    }

    private static Op add(final int account, final OpResult.GetDataResult read, final long amount) {
        return Op.setData(
                pathOf(account),
                Bank.bytesOf(Bank.balanceOf(read.getData()) + amount),
                read.getStat().getVersion());
    }

    private List<OpResult.GetDataResult> read(final IntStream accounts) throws KeeperException, InterruptedException {
        return client
                .multi(accounts.mapToObj(account -> Op.getData(pathOf(account))).toList())
                .stream()
                .map(OpResult.GetDataResult.class::cast)
                .toList();
    }

    @Override
    public List<Long> balances() throws KeeperException, InterruptedException {
        client.sync("/");
        return read(IntStream.range(0, ACCOUNTS)).stream()
                .map(account -> Bank.balanceOf(account.getData()))
                .toList();
    }
}
