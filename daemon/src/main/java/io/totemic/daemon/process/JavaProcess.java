/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.process;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;

/** Builds the command line of a JVM like this one: with the same java, flags, and jar or class path. */
public final class JavaProcess {

    private static final String MAIN_CLASS = "io.totemic.daemon.Daemon";

    private JavaProcess() {}

    /** The command line for {@code totemic} with these arguments. */
    public static List<String> command(final List<String> arguments) {
        final List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElse(System.getProperty("java.home") + "/bin/java"));
        for (final String flag : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            // An agent or a debugger of this JVM would disturb the child.
            if (!flag.startsWith("-javaagent:") && !flag.startsWith("-agentlib:")) {
                command.add(flag);
            }
        }
        final String classPath = System.getProperty("java.class.path");
        if (classPath.endsWith(".jar") && classPath.indexOf(File.pathSeparatorChar) < 0) {
            // Add-Opens in a manifest is effective only with -jar.
            command.add("-jar");
            command.add(Path.of(classPath).toAbsolutePath().toString());
        } else {
            command.add("--add-opens");
            command.add("java.base/jdk.internal.misc=ALL-UNNAMED");
            command.add("--add-opens");
            command.add("java.base/sun.nio.ch=ALL-UNNAMED");
            command.add("--enable-native-access=ALL-UNNAMED");
            command.add("-cp");
            command.add(classPath);
            command.add(MAIN_CLASS);
        }
        command.addAll(arguments);
        return command;
    }

    /** Lets the launcher say how long a failed lookup of a name counts. The JDK's file java.security would win. */
    public static void obeyNegativeTtl() {
        final String seconds = System.getProperty("sun.net.inetaddr.negative.ttl");
        if (seconds != null) {
            Security.setProperty("networkaddress.cache.negative.ttl", seconds);
        }
    }
}
