/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.demo;

import io.totemic.client.TotemicClient;
import io.totemic.daemon.keys.KeyFile;
import io.totemic.management.access.AccessSettings;
import io.totemic.map.NotDoneException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts keepers, uses them as a client, and tells the user how to do the same. */
final class KeepersStory {

    private static final String CLIENT_TOKEN = "client-token";
    private static final String ADMITTED_CLIENTS = "client-tokens";
    private static final String OPERATOR_TOKEN = "operator-token";
    private static final long LIMIT_S = 60;

    private final DemoPlan plan;
    private final DemoCluster cluster;
    private final Narrator narrator;
    private final Path clientToken;
    private final Path operatorToken;
    private final List<String> servers;

    KeepersStory(final DemoPlan plan, final DemoCluster cluster, final Narrator narrator) throws IOException {
        this.plan = plan;
        this.cluster = cluster;
        this.narrator = narrator;
        clientToken = cluster.createToken(CLIENT_TOKEN);
        // The data of a demonstration is there to be tried out, so its client may also destroy.
        KeyFile.create(
                clientToken.resolveSibling(ADMITTED_CLIENTS),
                (Files.readString(clientToken) + " name=demo write=*").getBytes(StandardCharsets.US_ASCII));
        operatorToken = cluster.createToken(OPERATOR_TOKEN);
        servers = plan.nodes().stream()
                .map(node -> "http://" + plan.http(node).address())
                .toList();
    }

    /** For a child, which finds the tokens in its working directory. */
    static AccessSettings access() {
        return new AccessSettings(
                Optional.empty(), Optional.of(Path.of(OPERATOR_TOKEN)), true, Optional.of(Path.of(ADMITTED_CLIENTS)));
    }

    void tell() throws IOException, InterruptedException {
        for (final int node : plan.nodes()) {
            cluster.start(node);
        }
        cluster.await(
                "all keepers are on one ring",
                LIMIT_S,
                cluster.children(),
                child -> child.isUp() && child.group().equals(plan.nodes()));
        narrator.say("%d keepers have formed a ring", plan.nodeCount());
        try (TotemicClient writer = connect(servers.get(0));
                TotemicClient reader = connect(servers.get(1))) {
            greetingsOf(writer).put("hello", "world");
            narrator.say("a client of node 1 has created the map greetings, and put hello = world");
            final String read = greetingsOf(reader).get("hello");
            if (!"world".equals(read)) {
                throw new DemoFailure("a client of node 2 reads " + read);
            }
            narrator.say("a client of node 2 has read it");
        } catch (final NotDoneException | IllegalStateException failure) {
            throw new DemoFailure(
                    failure.getMessage(),
                    cluster.children().stream().map(DemoChild::lastOutput).toList(),
                    failure);
        }
    }

    private TotemicClient connect(final String server) {
        return TotemicClient.builder(server)
                .tokenFile(clientToken)
                .timeout(Duration.ofSeconds(LIMIT_S))
                .connect();
    }

    private static Map<String, String> greetingsOf(final TotemicClient client) {
        return client.map("greetings", String.class, String.class).asMap();
    }

    void stayUp() throws IOException, InterruptedException {
        narrator.say("the keepers stay up, and you may kill any one of them:");
        for (final DemoChild child : cluster.children()) {
            narrator.detail("%s  process %d  %s/", child.name(), child.pid(), servers.get(child.node() - 1));
        }
        narrator.say("connect from Java:");
        narrator.detail("TotemicClient.builder(\"%s\")", String.join("\", \"", servers));
        narrator.detail("    .tokenFile(Path.of(\"%s\")).connect()", clientToken);
        narrator.say("or from a shell, or from Python:");
        narrator.detail("export TOTEMIC_SERVERS=%s TOTEMIC_TOKEN_FILE=%s", String.join(",", servers), clientToken);
        narrator.detail(
                "curl -H \"Authorization: Bearer $(cat %s)\" -d '{\"map\":\"greetings\",\"key\":\"hello\"}'"
                        + " %s/client/get",
                clientToken, servers.get(0));
        narrator.detail(
                "./totemic data entries greetings --node %s --token-file %s",
                plan.http(1).address(), operatorToken);
        narrator.detail("Ctrl-C ends all nodes, and deletes their data");
        cluster.watch(System.in);
    }
}
