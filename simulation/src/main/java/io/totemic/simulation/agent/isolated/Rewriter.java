/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.agent.isolated;

import io.totemic.simulation.seams.Seams;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Chooses the classes and methods that are rewritten. */
final class Rewriter extends ClassVisitor {

    /** The parts of the JDK that are in virtual time. Files, sockets and the JVM's own threads are not. */
    private static final List<String> OF_JDK = List.of(
            "java/util/concurrent/",
            "java/time/Clock",
            "java/util/Collections$Synchronized",
            "java/util/Hashtable",
            "java/util/Timer",
            "java/util/Date",
            "java/util/Calendar",
            "java/util/GregorianCalendar",
            "java/util/ImmutableCollections");

    /** Test runners measure real time, and log files are rolled by it. */
    private static final List<String> IN_REAL_TIME = List.of(
            "io/totemic/simulation/seams/",
            "org/junit/",
            "org/apache/maven/",
            "org/gradle/",
            "org/jacoco/",
            "com/intellij/",
            "ch/qos/logback/",
            "org/apache/logging/");

    /** No thread waits while it holds a monitor of theirs, and reading all their code would delay the first test. */
    private static final List<String> WITH_BRIEF_MONITORS =
            List.of("io/totemic/", "org/apache/pekko/", "scala/", "net/bytebuddy/", "com/typesafe/config/");

    private static final int UTF8_TAG = 1;

    /** A class that has none of these constants makes no call that needs a seam, and is no part of a JDBC driver. */
    private static final byte[][] WORDS = Stream.of(
                    "nanoTime",
                    "currentTimeMillis",
                    "SALT32L",
                    "REVERSE",
                    "java/util/SplittableRandom",
                    "sleep",
                    "wait",
                    "notify",
                    "notifyAll",
                    "java/sql/Driver",
                    "java/sql/SQLException",
                    "javax/sql/DataSource")
            .map(word -> word.getBytes(StandardCharsets.UTF_8))
            .toArray(byte[][]::new);

    /** The packages with the calls between which a fault can fall. */
    private static final Set<String> API = Set.of(
            "io/totemic/lock",
            "io/totemic/map",
            "io/totemic/queue",
            "io/totemic/topic",
            "io/totemic/replicated",
            "io/totemic/roles",
            "io/totemic/client");

    private String owner;
    private List<String> interfaces;
    private boolean hasMonitorSeams;
    private boolean isThread;
    private boolean isService;

    private Rewriter(final ClassVisitor writer) {
        super(Opcodes.ASM9, writer);
    }

    /** Decides by the name alone. */
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    static boolean mayConcern(final ClassLoader loader, final String name) {
        if (loader == null || loader == ClassLoader.getPlatformClassLoader()) {
            return beginsWithOneOf(OF_JDK, name) || !Hooks.of(name).isEmpty();
        }
        return loader != Rewriter.class.getClassLoader()
                && !name.startsWith("jdk/")
                && !beginsWithOneOf(IN_REAL_TIME, name);
    }

    private static boolean beginsWithOneOf(final List<String> prefixes, final String name) {
        for (final String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a class that {@link #mayConcern} the kit has anything to be rewritten. */
    static boolean concerns(final String name, final byte[] code) {
        if (!Hooks.of(name).isEmpty() || isInApi(name)) {
            return true;
        }
        final ClassReader reader = new ClassReader(code);
        for (int i = 1; i < reader.getItemCount(); i++) {
            final int item = reader.getItem(i);
            if (item > 0 && code[item - 1] == UTF8_TAG && isWord(code, item + 2, reader.readUnsignedShort(item))) {
                return true;
            }
        }
        return Hooks.THREAD.equals(reader.getSuperName()) || (getsMonitorSeams(name) && mayHaveMonitors(reader, code));
    }

    private static boolean isWord(final byte[] code, final int from, final int length) {
        for (final byte[] word : WORDS) {
            if (word.length == length && Arrays.equals(word, 0, length, code, from, from + length)) {
                return true;
            }
        }
        return false;
    }

    private static boolean getsMonitorSeams(final String name) {
        if (name.startsWith("java/") || name.startsWith("jdk/") || name.startsWith("sun/")) {
            return beginsWithOneOf(OF_JDK, name);
        }
        return name.startsWith("io/totemic/examples/") || !beginsWithOneOf(WITH_BRIEF_MONITORS, name);
    }

    /** The bytes of the two instructions may also be operands, which only costs a needless rewriting. */
    private static boolean mayHaveMonitors(final ClassReader reader, final byte[] code) {
        final String text = new String(code, StandardCharsets.ISO_8859_1);
        final int entry = text.indexOf(Opcodes.MONITORENTER, reader.header);
        final boolean[] hasAny = {entry >= 0 && text.indexOf(Opcodes.MONITOREXIT, entry) >= 0};
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public MethodVisitor visitMethod(
                            final int access,
                            final String name,
                            final String descriptor,
                            final String signature,
                            final String[] exceptions) {
                        hasAny[0] |= (access & Opcodes.ACC_SYNCHRONIZED) != 0;
                        return null;
                    }
                },
                ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        return hasAny[0];
    }

    private static boolean isInApi(final String name) {
        return name.startsWith("io/totemic/") && API.contains(name.substring(0, name.lastIndexOf('/')));
    }

    static byte[] rewrite(final byte[] code) {
        final ClassReader reader = new ClassReader(code);
        final ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(new Rewriter(writer), 0);
        return writer.toByteArray();
    }

    @Override
    public void visit(
            final int version,
            final int access,
            final String name,
            final String signature,
            final String superName,
            final String[] interfaces) {
        owner = name;
        // Older classes can neither name their own class nor have frames.
        this.interfaces = (version & 0xFFFF) >= Opcodes.V1_6 ? List.of(interfaces) : List.of();
        hasMonitorSeams = (version & 0xFFFF) >= Opcodes.V1_5 && getsMonitorSeams(name);
        if (hasMonitorSeams) {
            Seams.addMonitorSeams(name.replace('/', '.'));
        }
        isThread = Hooks.THREAD.equals(superName) && !name.startsWith("java/");
        isService = isInApi(name)
                && !"java/lang/Record".equals(superName)
                && (access & Opcodes.ACC_ENUM) == 0
                && !name.endsWith("Exception");
        super.visit(version, access, name, signature, superName, interfaces);
    }

    @Override
    public MethodVisitor visitMethod(
            final int access,
            final String name,
            final String descriptor,
            final String signature,
            final String[] exceptions) {
        final String method = name + descriptor;
        final List<Hook> hooks = new ArrayList<>();
        for (final Hook hook : Hooks.of(owner)) {
            if (method.startsWith(hook.signature())) {
                hooks.add(hook);
            }
        }
        if (isThread && method.equals("run()V")) {
            hooks.add(Hook.entry(owner, method, "runs"));
        }
        if (isService
                && (access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC)) == Opcodes.ACC_PUBLIC
                && !name.equals("<init>")) {
            hooks.add(Hook.exit(owner, method, "returns"));
        }
        final boolean isStatic = (access & Opcodes.ACC_STATIC) != 0;
        if (DatabaseCall.opensConnection(interfaces, method)) {
            hooks.add(Hook.returned(owner, method, "opened"));
        } else if (!isStatic && DatabaseCall.prepares(interfaces, method)) {
            hooks.add(Hook.entry(owner, method, "prepares", 1));
            hooks.add(Hook.returned(owner, method, "prepared"));
        }
        MethodVisitor hooked = super.visitMethod(access, name, descriptor, signature, exceptions);
        hooked = !isStatic && DatabaseCall.isOne(interfaces, method) ? new DatabaseCall(hooked, method) : hooked;
        hooked = hooks.isEmpty() ? hooked : new HookedMethod(hooked, descriptor, hooks);
        hooked = hasMonitorSeams ? new MonitorEntries(hooked, owner, access) : hooked;
        return owner.equals(Hooks.THREAD)
                ? hooked
                : new RedirectedCalls(
                        hooked, isThread ? owner : Hooks.THREAD, owner.startsWith("io/totemic/simulation/user/"));
    }
}
