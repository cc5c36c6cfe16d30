/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;

/**
 * The properties under {@code totemic}. One that is misspelled fails the start.
 *
 * @param enabled Whether to start a node or a client.
 * @param alone Whether to run a cluster of one with temporary state, for a laptop or a test. Counts only if its
 *     source ranks above those that name a cluster, such as peers or servers.
 * @param name Name of the cluster; by default spring.application.name.
 * @param peers Host names or addresses of all nodes. Their order gives their ids, so it must stay.
 * @param self Which of the peers this node is. Needed unless exactly one has an address of this host.
 * @param nodeId Id of this node, from 1; instead of self.
 * @param dns Nodes from DNS, instead of peers.
 * @param key The key itself, 128 to 4096 random characters.
 * @param keyFile File with the key of the cluster: 128 to 4096 random bytes, readable only by its owner.
 * @param unencrypted Whether to run without a key. Whoever can send to a node then controls the cluster.
 * @param udpPort UDP port of all nodes; 5405 by default.
 * @param stateDirectory Where the node stores its state: a folder that outlives restarts and deploys. A node needs it.
 * @param http The page and the routes for operators.
 * @param cluster Further keys of corosync.conf, such as totem.token.
 * @param settings Further keys of Totemic's reference.conf, such as replicas.hand-over.
 * @param https A second port with TLS, which clients on other hosts need.
 * @param servers URLs of nodes, such as https://a:7627, instead of peers. The application is then a client.
 * @param tokenFile File with the token that admits this client.
 * @param token The token itself, instead of a file.
 * @param caFile Certificates that this client trusts, as PEM; by default those of the JDK.
 * @param timeout How long the start of this client and each of its calls to a map keep trying; 30 s by default.
 * @param clientName The name under which operators see this client; by default its host and process id.
 * @param sessionTimeout How long this client keeps what it holds while it reaches no node; 10 s by default.
 * @param jobs The rules of all annotated consumers.
 * @param queues The rules of the JobListener of each queue, where they differ.
 * @param repeatedJobs The rules of all methods with RepeatedJob, where they differ.
 * @param repeatedJobsQueue The queue of those methods; by default spring.application.name and "-repeated-jobs".
 * @param clientFolder The folder for clients from totemic setup, instead of servers, token-file and ca-file.
 * @param prefix Begins the names of all maps, queues, topics, elections and locks of this application, such as
 *     billing/.
 */
@ConfigurationProperties(prefix = "totemic", ignoreUnknownFields = false)
public record TotemicProperties(
        @DefaultValue("true") boolean enabled,
        boolean alone,
        String name,
        @DefaultValue List<String> peers,
        String self,
        Integer nodeId,
        @DefaultValue Dns dns,
        String keyFile,
        String key,
        boolean unencrypted,
        Integer udpPort,
        String stateDirectory,
        @DefaultValue Http http,
        @DefaultValue Map<String, String> cluster,
        @DefaultValue Map<String, String> settings,
        @DefaultValue Https https,
        @DefaultValue List<String> servers,
        String tokenFile,
        String token,
        String caFile,
        @DurationUnit(ChronoUnit.SECONDS) Duration timeout,
        String clientName,
        @DurationUnit(ChronoUnit.SECONDS) Duration sessionTimeout,
        Jobs jobs,
        @DefaultValue Map<String, Jobs> queues,
        Jobs repeatedJobs,
        String repeatedJobsQueue,
        String clientFolder,
        String prefix) {

    /**
     * Nodes from DNS.
     *
     * @param name Name whose SRV records list the nodes, such as that of a headless service.
     * @param initialNodes How many nodes must be listed before the very first start.
     */
    public record Dns(String name, @DefaultValue("3") int initialNodes) {}

    /**
     * The server for operators.
     *
     * @param address HOST:PORT of the page and the routes for operators, such as 127.0.0.1:7626; off by default.
     * @param tokenFile File with the token of operators, which locks, entries and backups need.
     * @param clientTokenFile File with the tokens that admit clients to this node, one on each line.
     * @param writable Whether operators may also change something, as by a recovery or the retry of a job.
     */
    public record Http(String address, String tokenFile, String clientTokenFile, boolean writable) {}

    /**
     * The same server with TLS.
     *
     * @param address HOST:PORT, such as 0.0.0.0:7627; off by default.
     * @param certificate File with the certificate chain of this node, as PEM.
     * @param key File with the private key of that certificate, as PEM.
     */
    public record Https(String address, String certificate, String key) {}

    /**
     * The rules of an annotated consumer.
     *
     * @param enabled Whether this instance consumes; true by default.
     * @param slots How many jobs it handles at a time; by default 1, or one for each repeated job.
     * @param maxAttempts After how many attempts a job is dead; by default 154, which last a day.
     * @param firstBackoff The pause after the first failure of a job, which doubles with each one; 1 s by default.
     * @param maxBackoff The longest such pause; by default ten minutes, or one with max-attempts or retry-for.
     * @param timeLimit After how long a handler is taken for hung; by default never.
     * @param pauseAfterLoss How long the jobs of a lost node wait for its return; a minute by default.
     * @param keepDead After how long a dead job is removed; by default never.
     * @param retryFor For how long a job is tried again, in place of max-attempts.
     */
    public record Jobs(
            Boolean enabled,
            Integer slots,
            Integer maxAttempts,
            @DurationUnit(ChronoUnit.SECONDS) Duration firstBackoff,
            @DurationUnit(ChronoUnit.SECONDS) Duration maxBackoff,
            @DurationUnit(ChronoUnit.SECONDS) Duration timeLimit,
            @DurationUnit(ChronoUnit.SECONDS) Duration pauseAfterLoss,
            @DurationUnit(ChronoUnit.SECONDS) Duration keepDead,
            @DurationUnit(ChronoUnit.SECONDS) Duration retryFor) {}

    /** Without the key and the token. */
    @Override
    public String toString() {
        return "TotemicProperties[name=" + name + ", peers=" + peers + ", servers=" + servers + "]";
    }
}
