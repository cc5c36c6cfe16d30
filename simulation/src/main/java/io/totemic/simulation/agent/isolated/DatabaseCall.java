/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.agent.isolated;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Lets a method of a JDBC driver call one seam when it begins, and another when it returns or throws. */
final class DatabaseCall extends MethodVisitor {

    private static final String CONNECT = "connect(Ljava/lang/String;Ljava/util/Properties;)Ljava/sql/Connection;";

    private final Label handler = new Label();

    /** Where the handler's ranges begin and end. They leave out the returns, whose seam may throw too. */
    private final List<Label> borders = new ArrayList<>();

    private final boolean hasSql;

    DatabaseCall(final MethodVisitor writer, final String method) {
        super(Opcodes.ASM9, writer);
        hasSql = method.startsWith("execute") && method.contains("(Ljava/lang/String;");
    }

    /** Whether this method of a class with these interfaces talks to a database. */
    static boolean isOne(final List<String> interfaces, final String method) {
        return opensConnection(interfaces, method)
                ? method.equals(CONNECT)
                : (method.startsWith("execute") && hasStatement(interfaces))
                        || ((method.equals("commit()V") || method.equals("rollback()V"))
                                && interfaces.contains("java/sql/Connection"));
    }

    /** Many drivers inherit their interface, so {@code connect} is known by its descriptor. */
    static boolean opensConnection(final List<String> interfaces, final String method) {
        return method.equals(CONNECT)
                || (method.startsWith("getConnection(")
                        && method.endsWith(")Ljava/sql/Connection;")
                        && interfaces.contains("javax/sql/DataSource"));
    }

    static boolean prepares(final List<String> interfaces, final String method) {
        return (method.startsWith("prepareStatement(Ljava/lang/String;")
                        || method.startsWith("prepareCall(Ljava/lang/String;"))
                && interfaces.contains("java/sql/Connection");
    }

    private static boolean hasStatement(final List<String> interfaces) {
        return interfaces.contains("java/sql/Statement")
                || interfaces.contains("java/sql/PreparedStatement")
                || interfaces.contains("java/sql/CallableStatement");
    }

    @Override
    public void visitCode() {
        super.visitCode();
        mv.visitVarInsn(Opcodes.ALOAD, 0);
        if (hasSql) {
            mv.visitVarInsn(Opcodes.ALOAD, 1);
        } else {
            mv.visitInsn(Opcodes.ACONST_NULL);
        }
        callSeam("callsDatabase", "(Ljava/lang/Object;Ljava/lang/String;)V");
        addBorder();
    }

    @Override
    public void visitInsn(final int opcode) {
        final boolean isReturn = opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN;
        if (isReturn) {
            addBorder();
            callSeam("databaseAnswers", "()V");
        }
        super.visitInsn(opcode);
        if (isReturn) {
            addBorder();
        }
    }

    @Override
    public void visitMaxs(final int maxStack, final int maxLocals) {
        addBorder();
        mv.visitLabel(handler);
        mv.visitFrame(Opcodes.F_FULL, 0, null, 1, new Object[] {"java/lang/Throwable"});
        mv.visitInsn(Opcodes.DUP);
        callSeam("databaseThrows", "(Ljava/lang/Throwable;)V");
        mv.visitInsn(Opcodes.ATHROW);
        for (int i = 0; i < borders.size(); i += 2) {
            if (borders.get(i).getOffset() < borders.get(i + 1).getOffset()) {
                mv.visitTryCatchBlock(borders.get(i), borders.get(i + 1), handler, null);
            }
        }
        super.visitMaxs(maxStack, maxLocals);
    }

    private void addBorder() {
        borders.add(new Label());
        mv.visitLabel(borders.getLast());
    }

    private void callSeam(final String name, final String descriptor) {
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, Hook.SEAMS, name, descriptor, false);
    }
}
