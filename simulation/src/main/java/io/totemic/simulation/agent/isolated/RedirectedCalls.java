/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.agent.isolated;

import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Lets one method call the seams in place of native methods, which cannot be rewritten themselves. */
final class RedirectedCalls extends MethodVisitor {

    /** The descriptors of {@code Object.wait}, which is final. */
    private static final Set<String> WAITS = Set.of("()V", "(J)V", "(JI)V");

    private static final Set<String> NOTICES = Set.of("notify()V", "notifyAll()V");

    /** A subclass of {@code Thread} calls {@code sleep} by its own name. */
    private final String thread;

    /** The kit's own threads hand over by monitors. */
    private final boolean isOfKit;

    RedirectedCalls(final MethodVisitor writer, final String thread, final boolean isOfKit) {
        super(Opcodes.ASM9, writer);
        this.thread = thread;
        this.isOfKit = isOfKit;
    }

    private boolean isRedirected(final String owner, final String name, final String descriptor) {
        if (owner.equals("java/lang/System")) {
            return name.equals("nanoTime") || name.equals("currentTimeMillis");
        }
        return name.equals("sleep")
                && (owner.equals(Hooks.THREAD) || (owner.equals(thread) && descriptor.equals("(J)V")));
    }

    @Override
    public void visitMethodInsn(
            final int opcode,
            final String owner,
            final String name,
            final String descriptor,
            final boolean isInterface) {
        if (opcode == Opcodes.INVOKESTATIC && isRedirected(owner, name, descriptor)) {
            callSeam(name, descriptor);
        } else if (opcode != Opcodes.INVOKESTATIC && name.equals("wait") && WAITS.contains(descriptor) && !isOfKit) {
            callSeam("waitOn", "(Ljava/lang/Object;" + descriptor.substring(1));
        } else if (opcode != Opcodes.INVOKESTATIC && NOTICES.contains(name + descriptor) && !isOfKit) {
            callSeam(name.equals("notify") ? "notifyOne" : name, "(Ljava/lang/Object;)V");
        } else if (owner.equals("java/lang/invoke/SerializedLambda") && name.equals("getImplClass")) {
            callSeam("implClassOf", "(L" + owner + ";)Ljava/lang/String;");
        } else if (owner.equals("java/util/SplittableRandom") && name.equals("<init>") && descriptor.equals("()V")) {
            callSeam("anySeed", "()J");
            super.visitMethodInsn(opcode, owner, name, "(J)V", false);
        } else {
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }
    }

    /** Finds method references, such as {@code System::nanoTime}. */
    @Override
    public void visitInvokeDynamicInsn(
            final String name, final String descriptor, final Handle bootstrap, final Object... arguments) {
        final Object[] redirected = arguments.clone();
        for (int i = 0; i < redirected.length; i++) {
            if (redirected[i] instanceof Handle method
                    && method.getTag() == Opcodes.H_INVOKESTATIC
                    && isRedirected(method.getOwner(), method.getName(), method.getDesc())) {
                redirected[i] = new Handle(method.getTag(), Hook.SEAMS, method.getName(), method.getDesc(), false);
            }
        }
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, redirected);
    }

    @Override
    public void visitFieldInsn(final int opcode, final String owner, final String name, final String descriptor) {
        super.visitFieldInsn(opcode, owner, name, descriptor);
        if (opcode == Opcodes.GETSTATIC && owner.equals("java/util/ImmutableCollections")) {
            if (name.equals("SALT32L")) {
                callSeam("salt", "(J)J");
            } else if (name.equals("REVERSE")) {
                callSeam("isReversed", "(Z)Z");
            }
        }
    }

    private void callSeam(final String name, final String descriptor) {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, Hook.SEAMS, name, descriptor, false);
    }
}
