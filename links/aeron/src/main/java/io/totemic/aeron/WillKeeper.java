/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.log.NodeLoggers;
import io.totemic.threads.ThreadShortage;
import io.totemic.totem.link.LastWill;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * A small helper process that notifies the other nodes when this process has ended, for whatever reason: the operating
 * system then closes the pipe between the two. While this process lives, the helper sleeps.
 *
 * <p>The helper is a shell script that sends datagrams, which only bash can. Without bash, or where both processes end
 * together, as all processes of a container do, nobody is notified, and the other nodes rely on their timeouts. A
 * helper that is killed is replaced.
 */
final class WillKeeper {

    private static final Logger LOG = NodeLoggers.get("totemic.MAIN");
    static final List<String> SHELLS = List.of("/bin/bash", "/usr/bin/bash", "/usr/local/bin/bash");
    private static final int BY_SIGNAL = 128;
    private static final long REPLACE_AFTER_S = 1;
    private static final long RETRY_AFTER_S = 60;
    private static final String NOTHING_TO_TELL = "gone";

    /**
     * The will is passed through the pipe, because every user of the host can read the arguments of a process.
     * Datagrams may be lost, so the will is sent several times.
     */
    private static final String SCRIPT = """
            trap '' HUP INT QUIT TERM PIPE
            set -f
            IFS= read -r will && IFS= read -r peers || exit 0
            while IFS= read -r word; do [ "$word" = gone ] && exit 0; peers=$word; done
            for pause in 0 0.02 0.1 0.5; do
                [ "$pause" = 0 ] || sleep "$pause"
                for peer in $peers; do printf "$will" >"/dev/udp/$peer"; done
            done
            """;

    /**
     * Keeps the helpers reachable. When a process object is garbage collected its pipe is closed, which would announce
     * the end of a process that is alive.
     */
    private static final Set<Process> KEPT = ConcurrentHashMap.newKeySet();

    private final LastWill will;

    private final Consumer<Boolean> onKept;

    // Guarded by this.
    private Process process;
    private String peers = "";
    private boolean isDismissed;

    /**
     * A keeper without a helper yet.
     *
     * @param onKept is told whether a helper runs
     */
    WillKeeper(final LastWill will, final Consumer<Boolean> onKept) {
        this.will = will;
        this.onKept = onKept;
    }

    /** Starts a helper with the first of these shells that exists, or warns. Windows is not expected to have one. */
    void start(final List<String> shells) {
        if (System.getProperty("os.name").startsWith("Windows")) {
            onKept.accept(false);
            return;
        }
        shells.stream()
                .filter(path -> new File(path).canExecute())
                .findFirst()
                .ifPresentOrElse(this::launch, () -> warn("there is no bash"));
    }

    /** Not under the lock, for which the ring loop may wait. */
    private void launch(final String shell) {
        final ProcessBuilder builder = new ProcessBuilder(shell, "-c", SCRIPT, "totemic-last-will")
                .directory(new File("/"))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", "/usr/bin:/bin", "LC_ALL", "C"));
        try {
            final Process started = builder.start();
            instruct(started);
            final CompletionStage<Process> exit = started.onExit();
            exit.thenRun(() -> {
                KEPT.remove(started);
                replace(
                        shell,
                        "its helper has ended with status " + started.exitValue(),
                        started.exitValue() > BY_SIGNAL ? REPLACE_AFTER_S : RETRY_AFTER_S);
            });
        } catch (final IOException refused) {
            replace(shell, refused.getMessage(), RETRY_AFTER_S);
        }
    }

    private synchronized void instruct(final Process started) throws IOException {
        if (isDismissed) {
            started.getOutputStream().close();
            return;
        }
        KEPT.add(started);
        process = started;
        tell(escaped(WillDatagram.of(will)) + "\n" + peers);
        onKept.accept(true);
    }

    private synchronized void replace(final String shell, final String reason, final long delayS) {
        process = null;
        if (!isDismissed) {
            warn(reason + "; trying again in " + delayS + " s");
            final Thread launcher = new Thread(() -> launch(shell), "totemic-last-will");
            launcher.setDaemon(true);
            CompletableFuture.delayedExecutor(delayS, TimeUnit.SECONDS, Runnable::run)
                    .execute(() -> ThreadShortage.startWhenPossible(launcher));
        }
    }

    private void warn(final String reason) {
        onKept.accept(false);
        LOG.warn("This node has no last will, so the others would notice its crash only by timeouts: {}", reason);
    }

    /**
     * Keeps the will for these ports of the peers from now on. The shell gets no names, which it might resolve
     * differently.
     */
    synchronized void change(final List<InetSocketAddress> ports) {
        final String next = ports.stream()
                .map(port -> port.getAddress().getHostAddress() + "/" + port.getPort())
                .collect(Collectors.joining(" "));
        if (!next.equals(peers)) {
            peers = next;
            tell(peers);
        }
    }

    /** The node has left the ring in an orderly way: there is nothing to announce. */
    synchronized void dismiss() {
        isDismissed = true;
        tell(NOTHING_TO_TELL);
    }

    /** The helper, for tests. */
    synchronized ProcessHandle helper() {
        return process.toHandle();
    }

    private void tell(final String line) {
        if (process == null) {
            return;
        }
        try {
            say(line);
        } catch (final IOException ended) {
            LOG.debug("The process that keeps the last will has ended before: {}", ended.toString());
        }
    }

    /** Does what the operating system does when this process ends. */
    synchronized void closePipe() throws IOException {
        isDismissed = true;
        if (process != null) {
            process.getOutputStream().close();
        }
    }

    private void say(final String line) throws IOException {
        final OutputStream pipe = process.getOutputStream();
        pipe.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        pipe.flush();
    }

    /** The datagram as escape sequences for the printf of the shell. */
    private static String escaped(final byte[] datagram) {
        final StringBuilder text = new StringBuilder(4 * datagram.length);
        for (final byte value : datagram) {
            text.append(String.format("\\x%02x", value));
        }
        return text.toString();
    }
}
