/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import io.totemic.Totemic;
import io.totemic.benchmarks.harness.LoopbackNodes;
import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.systemtests.harness.Child;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** An application with a {@link ReplicatedMap}, opened as the guide shows it. */
@Command(name = "compare-maps-totemic", hidden = true, description = "A child of compare-maps.")
public final class TotemicMapCommand implements Callable<Integer> {

    @Mixin
    private MemberOptions options;

    @Option(names = "--leased", description = "With leased reads.")
    private boolean isLeased;

    @Option(names = "--direct", description = "With callbacks on the thread of the map.")
    private boolean isDirect;

    @Option(names = "--majority", description = "With confirmation by a majority.")
    private boolean isByMajority;

    @Override
    public Integer call() throws Exception {
        final ActorSystem<Void> system =
                LoopbackNodes.start(options.node, options.addresses, options.port, options.stateDirectory());
        Runtime.getRuntime().addShutdownHook(new Thread(() -> LoopbackNodes.stop(system), "leave"));
        Child.report("STARTED");
        final MapSettings<String, byte[]> usual = MapSettings.ofInMemory(String.class, byte[].class);
        final MapSettings<String, byte[]> plain = isDirect ? usual.withDirectCallbacks() : usual;
        final MapSettings<String, byte[]> settings =
                isLeased ? plain.withLeasedReads() : isByMajority ? plain.withMajorityConfirmation() : plain;
        final ReplicatedMap<String, byte[]> map =
                ReplicatedMap.open(Totemic.get(system), "measured", options.isDurable ? settings.durable() : settings);

        final MeasuredMap measured = new MeasuredMap() {
            @Override
            public CompletionStage<?> put(final String key, final byte[] value) {
                return map.put(key, value);
            }

            @Override
            public CompletionStage<byte[]> get(final String key) {
                return map.get(key).thenApply(entry -> entry.map(Entry::value).orElseGet(() -> new byte[0]));
            }

            @Override
            public byte[] getLocal(final String key) {
                return map.local().get(key).map(Entry::value).orElseGet(() -> new byte[0]);
            }
        };
        // Node 1 gets the clients that the leader of Raft gets, and so becomes the sequencer.
        new MapClients(measured, options.registers()).obey(() -> options.node == 1);
        return 0;
    }
}
