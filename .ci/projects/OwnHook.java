/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
import io.totemic.embedded.EmbeddedNode;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Says whether the node still serves while the JVM exits. The argument goes to {@code leaveOnExit}. */
public class OwnHook {
    public static void main(String[] args) {
        EmbeddedNode node = EmbeddedNode.builder("hook")
                .peers("127.83.2.2")
                .unencrypted()
                .stateDirectory(Path.of("state-" + args[0]))
                .leaveOnExit(Boolean.parseBoolean(args[0]))
                .start();
        node.map("it", String.class, String.class).asMap().put("a", "b");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            var ended = node.totemic().whenTerminated().toCompletableFuture().thenApply(done -> "left");
            long patience = Boolean.parseBoolean(args[0]) ? 60 : 1;
            System.out.println("at the exit: "
                    + ended.completeOnTimeout("running", patience, TimeUnit.SECONDS)
                            .join());
            node.close();
        }));
        System.exit(0);
    }
}
