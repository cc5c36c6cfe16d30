/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.supervise;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * A small process that kills the command if this process ends without having done so, for example by SIGKILL. The
 * operating system then closes the pipe between the two.
 */
record Guard(Process process) {

    /** The argument is the directory of the heartbeat pipe. It is removed in any case. */
    private static final String SCRIPT = """
            trap '' HUP INT QUIT TERM
            while read -r next; do group=$next; done
            [ "$group" = none ] || kill -s KILL -- "-$group"
            rm -f "$1/heartbeat"
            rmdir "$1"
            """;

    /** Starts a guard that has nothing to kill yet. */
    static Guard start(final Path directory) throws IOException {
        // In a session of its own, so that Ctrl-C does not reach it.
        final Guard guard =
                new Guard(new ProcessBuilder("setsid", "sh", "-c", SCRIPT, "totemic-guard", directory.toString())
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start());
        guard.release();
        return guard;
    }

    /** From now on, kill this process group. */
    void protect(final long processGroup) throws IOException {
        say(Long.toString(processGroup));
    }

    /** The process group has ended. */
    void release() throws IOException {
        say("none");
    }

    private void say(final String line) throws IOException {
        final OutputStream pipe = process.getOutputStream();
        pipe.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
        pipe.flush();
    }

    /** Ends the guard, as the end of this process would. */
    void end() throws IOException {
        process.getOutputStream().close();
        process.onExit().join();
    }
}
