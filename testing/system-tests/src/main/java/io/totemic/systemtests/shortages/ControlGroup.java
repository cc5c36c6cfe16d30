/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.shortages;

import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A control group of either version with one controller. */
final class ControlGroup implements AutoCloseable {
    private static final Path TOP = Path.of("/sys/fs/cgroup");

    private final Path path;
    private final boolean isFirstVersion;

    /** {@code controller} is its name in the first version. */
    ControlGroup(final String controller) throws IOException {
        isFirstVersion = Files.exists(TOP.resolve(controller).resolve("tasks"));
        final Path parent = isFirstVersion ? Path.of(TOP + "/" + controller + ownGroup(controller)) : TOP;
        try {
            path = Files.createDirectory(
                    parent.resolve("totemic-" + ProcessHandle.current().pid()));
        } catch (final IOException refused) {
            throw new ScenarioFailure("this needs root, and the controller " + controller + ": " + refused, refused);
        }
    }

    /** Limits that hold for this process must also hold for its children. */
    private static String ownGroup(final String controller) throws IOException {
        return Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .map(line -> line.split(":", 3))
                .filter(fields -> List.of(fields[1].split(",", -1)).contains(controller))
                .map(fields -> fields[2])
                .findFirst()
                .orElse("");
    }

    boolean isFirstVersion() {
        return isFirstVersion;
    }

    /** This command, to be run in the group. */
    List<String> around(final List<String> command) {
        return Stream.concat(
                        Stream.of("sh", "-c", "echo $$ >$0 && exec \"$@\"", path + "/cgroup.procs"), command.stream())
                .toList();
    }

    void write(final String file, final Object value) throws IOException {
        Files.writeString(path.resolve(file), value.toString());
    }

    long read(final String file) throws IOException {
        return Long.parseLong(Files.readString(path.resolve(file)).strip());
    }

    /** Its processes must have ended. */
    @Override
    public void close() throws IOException {
        Files.delete(path);
    }
}
