/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.totemic.async.Deadline;
import io.totemic.systemtests.clients.Credentials;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The Java client of etcd. All its locks share one lease, as those of a session do. */
public final class JetcdClient implements MeasuredClient {
    private static final ByteSequence LOCK = ByteSequence.from("lock", UTF_8);
    private static final long LEASE_S = 3_600;
    private static final long TIMEOUT_S = 30;

    private final Client client;
    private final boolean usesLockService;
    private long lease;

    JetcdClient(final List<String> servers, final boolean usesLockService) throws IOException {
        client = connect(servers);
        this.usesLockService = usesLockService;
    }

    /** For a process in the directory of the servers. */
    public static Client connect(final List<String> servers) throws IOException {
        return Client.builder()
                .endpoints(servers.toArray(String[]::new))
                .authority("localhost")
                .loadBalancerPolicy(servers.size() == 1 ? "pick_first" : "round_robin")
                .sslContext(tls -> tls.trustManager(new File(Credentials.CERTIFICATE)))
                .build();
    }

    /** Waits until one of the servers leads. */
    public static String leaderOf(final List<String> servers) throws IOException, InterruptedException {
        final Deadline limit = Deadline.after(Duration.ofSeconds(TIMEOUT_S));
        try (Client client = connect(servers)) {
            while (!limit.isOver()) {
                for (final String server : servers) {
                    final StatusResponse status =
                            await(client.getMaintenanceClient().statusMember(server));
                    if (status.getLeader() == status.getHeader().getMemberId()) {
                        return server;
                    }
                }
                TimeUnit.SECONDS.sleep(1);
            }
        }
        throw new ScenarioFailure("etcd has no leader");
    }

    /** The answer to a call. */
    public static <T> T await(final CompletableFuture<T> call) {
        try {
            return call.get(TIMEOUT_S, TimeUnit.SECONDS);
        } catch (final ExecutionException | TimeoutException | InterruptedException e) {
            throw new ScenarioFailure("a call to etcd has failed: " + e, e);
        }
    }

    @Override
    public void put(final String key, final byte[] value) {
        await(client.getKVClient().put(ByteSequence.from(key, UTF_8), ByteSequence.from(value)));
    }

    @Override
    public byte[] get(final String key) {
        return await(client.getKVClient().get(ByteSequence.from(key, UTF_8)))
                .getKvs()
                .get(0)
                .getValue()
                .getBytes();
    }

    @Override
    public void lockAndUnlock() {
        if (lease == 0) {
            lease = await(client.getLeaseClient().grant(LEASE_S)).getID();
        }
        if (usesLockService) {
            final ByteSequence held =
                    await(client.getLockClient().lock(LOCK, lease)).getKey();
            await(client.getLockClient().unlock(held));
            return;
        }
        // This is the least that a lock can cost: it has no queue of waiters.
        final Cmp isFree = new Cmp(LOCK, Cmp.Op.EQUAL, CmpTarget.version(0));
        final Op take = Op.put(
                LOCK, ByteSequence.EMPTY, PutOption.builder().withLeaseId(lease).build());
        ScenarioFailure.unless(
                await(client.getKVClient().txn().If(isFree).Then(take).commit()).isSucceeded(), "the lock is taken");
        await(client.getKVClient().delete(LOCK));
    }

    @Override
    public void close() {
        client.close();
    }
}
