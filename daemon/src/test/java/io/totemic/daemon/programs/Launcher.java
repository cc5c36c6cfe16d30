/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.programs;

import io.totemic.daemon.Daemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The real launcher in a folder of its own. */
public final class Launcher {
    /** The file in that folder to which a {@link #command} prints. */
    public static final String OUTPUT = "output";

    private Launcher() {}

    /** Runs it in its folder, with this {@code TOTEMIC_JAVA_OPTS}. The arguments are separated by blanks. */
    public static ProcessBuilder command(final Path home, final String javaOptions, final String arguments)
            throws IOException {
        final Path launcher = Files.exists(home.resolve("totemic")) ? home.resolve("totemic") : install(home);
        final ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(List.of(launcher.toString())))
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve(OUTPUT).toFile());
        builder.command().addAll(List.of(arguments.split(" ", -1)));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("TOTEMIC_JAVA_OPTS", javaOptions);
        return builder;
    }

    /** The jar of the daemon is not built yet, so one that only names the class path of the tests stands in for it. */
    public static Path install(final Path home) throws IOException {
        final Manifest manifest = new Manifest();
        final Attributes main = manifest.getMainAttributes();
        main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        main.put(Attributes.Name.MAIN_CLASS, Daemon.class.getName());
        main.putValue("Enable-Native-Access", "ALL-UNNAMED");
        main.putValue("Add-Opens", "java.base/jdk.internal.misc java.base/sun.nio.ch");
        main.put(
                Attributes.Name.CLASS_PATH,
                Stream.of(ChildJvm.CLASS_PATH.split(":"))
                        .map(entry -> Path.of(entry).toUri().toString())
                        .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(home.resolve("totemic.jar")), manifest).close();
        return Files.copy(Path.of("../totemic"), home.resolve("totemic"), StandardCopyOption.COPY_ATTRIBUTES);
    }
}
