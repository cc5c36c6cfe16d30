/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The child's side of {@link NodeProcess}. */
public final class Child {

    /** Executes commands. */
    @FunctionalInterface
    public interface Commands {
        /** One command with its arguments. */
        void execute(String[] words) throws Exception;
    }

    private Child() {}

    /** Sends a line to the parent. */
    public static void report(final String text) {
        synchronized (System.out) {
            System.out.println(NodeProcess.MARK + " " + text);
            System.out.flush();
        }
    }

    /** Executes what the parent sends; returns at the end of standard input, so that no child outlives its parent. */
    public static void obey(final Commands commands) throws Exception {
        final BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        for (String line = input.readLine(); line != null && !line.equals("QUIT"); line = input.readLine()) {
            commands.execute(line.split(" ", -1));
        }
    }

    /** The same, and then ends the JVM, which the consumers of a client would keep alive even after a failure. */
    public static void obeyAndEnd(final Commands commands) {
        int status = 0;
        try {
            obey(commands);
        } catch (final Exception failure) {
            failure.printStackTrace(System.err);
            status = 1;
        }
        System.exit(status);
    }

    /** Refuses a command that does not exist. */
    public static ScenarioFailure unknown(final String[] words) {
        return new ScenarioFailure("there is no command " + words[0]);
    }

    /** A thread for listeners, which does not keep the JVM alive. */
    public static ExecutorService listenerThread() {
        return Executors.newSingleThreadExecutor(task -> {
            final Thread thread = new Thread(task, "listener");
            thread.setDaemon(true);
            return thread;
        });
    }
}
