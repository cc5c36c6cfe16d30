/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.agent.isolated;

import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Attaches to this JVM, and has all its classes rewritten: those that are loaded, and those to come. */
@InternalApi
public final class Installer implements ClassFileTransformer {

    private static final String SEAMS = Hook.SEAMS.replace('/', '.');

    /** The first class that could not be rewritten. The JVM would ignore that. */
    private volatile RuntimeException failure;

    private Installer() {}

    /** Called by reflection, with the class loader of the kit. */
    public static void install(final ClassLoader kit)
            throws IOException, ReflectiveOperationException, UnmodifiableClassException {
        if (hasSeams()) {
            // Build tools load the kit anew for each run of the tests.
            return;
        }
        // By name, because javac warns of annotations in this class that it cannot find.
        final Instrumentation jvm = (Instrumentation) Class.forName("net.bytebuddy.agent.ByteBuddyAgent")
                .getMethod("install")
                .invoke(null);
        final Class<?> seams = defineSeams(jvm, kit);
        if (Class.forName(SEAMS, true, kit) != seams) {
            throw new IllegalStateException("the kit is on the module path, or its class loader does not ask the JDK");
        }
        final Installer installer = new Installer();
        // Loads the classes that rewriting needs, which cannot be done while one of them is being loaded.
        installer.transform(null, "java/lang/Thread", null, null, codeOf(Thread.class));
        jvm.addTransformer(installer, true);
        final List<Class<?>> loaded = new ArrayList<>();
        for (final Class<?> each : jvm.getAllLoadedClasses()) {
            if (jvm.isModifiableClass(each) && needsRewriting(each)) {
                loaded.add(each);
            }
        }
        jvm.retransformClasses(loaded.toArray(Class<?>[]::new));
        if (installer.failure != null) {
            throw installer.failure;
        }
    }

    private static boolean hasSeams() {
        try {
            Class.forName(SEAMS, false, null);
            return true;
        } catch (final ClassNotFoundException first) {
            return false;
        }
    }

    /** A jar on the boot class path would do the same, but makes the JVM print a warning. */
    private static Class<?> defineSeams(final Instrumentation jvm, final ClassLoader kit)
            throws IOException, ReflectiveOperationException {
        final Module base = Object.class.getModule();
        final Map<String, Set<Module>> exported = Map.of("jdk.internal.misc", Set.of(Installer.class.getModule()));
        // The kit asks a contended lock for its owner.
        final Map<String, Set<Module>> opened = Map.of("java.util.concurrent.locks", Set.of(kit.getUnnamedModule()));
        jvm.redefineModule(base, Set.of(), exported, opened, Set.of(), Map.of());
        final byte[] code;
        try (InputStream file = kit.getResourceAsStream(Hook.SEAMS + ".class")) {
            code = file.readAllBytes();
        }
        final Class<?> unsafe = Class.forName("jdk.internal.misc.Unsafe");
        final Class<?> seams = (Class<?>) unsafe.getMethod(
                        "defineClass",
                        String.class,
                        byte[].class,
                        int.class,
                        int.class,
                        ClassLoader.class,
                        ProtectionDomain.class)
                .invoke(unsafe.getMethod("getUnsafe").invoke(null), SEAMS, code, 0, code.length, null, null);
        jvm.redefineModule(base, Set.of(seams.getModule()), Map.of(), Map.of(), Set.of(), Map.of());
        return seams;
    }

    /** Reading a class file takes much less time than the JVM needs to hand it over. */
    private static boolean needsRewriting(final Class<?> loaded) throws IOException {
        final String name = loaded.getName().replace('.', '/');
        if (!Rewriter.mayConcern(loaded.getClassLoader(), name)) {
            return false;
        }
        final byte[] code = codeOf(loaded);
        return code == null || Rewriter.concerns(name, code);
    }

    /** Null for a class that has no file. */
    private static byte[] codeOf(final Class<?> loaded) throws IOException {
        try (InputStream file =
                loaded.getResourceAsStream("/" + loaded.getName().replace('.', '/') + ".class")) {
            return file == null ? null : file.readAllBytes();
        }
    }

    @Override
    public byte[] transform(
            final ClassLoader loader,
            final String name,
            final Class<?> loaded,
            final ProtectionDomain domain,
            final byte[] code) {
        try {
            return name != null && Rewriter.mayConcern(loader, name) && Rewriter.concerns(name, code)
                    ? Rewriter.rewrite(code)
                    : null;
        } catch (final RuntimeException e) {
            failure = new IllegalStateException(name + " cannot be rewritten: " + e, e);
            System.err.println("The test kit of Totemic leaves " + name + " in real time: " + e);
            return null;
        }
    }
}
