/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.transfers;

import static io.totemic.benchmarks.clients.JetcdClient.await;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.totemic.benchmarks.clients.JetcdClient;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One transaction reads both accounts from the own server. A second one writes them if their revisions hold, and
 * otherwise reads them again.
 */
final class EtcdBank implements Bank {
    private static final String PREFIX = "account-";

    /** A stale read only fails the write, so the server need not ask the others. */
    private static final GetOption LOCAL =
            GetOption.builder().withSerializable(true).build();

    /** All have the same length, so that etcd sorts them by their numbers. */
    private static final List<ByteSequence> KEYS = IntStream.range(0, ACCOUNTS)
            .mapToObj(account -> ByteSequence.from(PREFIX + (ACCOUNTS + account), UTF_8))
            .toList();

    private final KV client;

    EtcdBank(final String server) throws IOException {
        client = JetcdClient.connect(List.of(server)).getKVClient();
    }

    @Override
    public void open() {
        final ByteSequence balance = ByteSequence.from(Bank.bytesOf(OPENING_BALANCE));
        KEYS.stream().map(key -> client.put(key, balance)).toList().forEach(JetcdClient::await);
    }

    @Override
    public void transfer(final int from, final int to, final Tactic tactic) throws InterruptedException {
        final Op[] reads = {Op.get(KEYS.get(from), LOCAL), Op.get(KEYS.get(to), LOCAL)};
        TxnResponse last = await(client.txn().Then(reads).commit());
        for (int attempt = 1; ; attempt++) {
            final KeyValue payer = last.getGetResponses().getFirst().getKvs().getFirst();
            final KeyValue payee = last.getGetResponses().getLast().getKvs().getFirst();
            last = await(client.txn()
                    .If(isUnchanged(payer), isUnchanged(payee))
                    .Then(add(payer, -1), add(payee, 1))
                    .Else(reads)
                    .commit());
            if (last.isSucceeded()) {
                return;
            }
            if (tactic.backsOff) {
                Tactic.backOff(attempt);
                last = await(client.txn().Then(reads).commit());
            }
        }
    }

    private static Cmp isUnchanged(final KeyValue account) {
        return new Cmp(account.getKey(), Cmp.Op.EQUAL, CmpTarget.modRevision(account.getModRevision()));
    }

    private static Op add(final KeyValue account, final long amount) {
        return Op.put(
                account.getKey(), ByteSequence.from(Bank.bytesOf(balanceOf(account) + amount)), PutOption.DEFAULT);
    }

    private static long balanceOf(final KeyValue account) {
        return Bank.balanceOf(account.getValue().getBytes());
    }

    @Override
    public List<Long> balances() {
        final GetOption all = GetOption.builder().isPrefix(true).build();
        return await(client.get(ByteSequence.from(PREFIX, UTF_8), all)).getKvs().stream()
                .map(EtcdBank::balanceOf)
                .toList();
    }
}
