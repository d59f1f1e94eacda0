package dev.postage.agent.probe.sql;

import dev.postage.agent.boot.PostageSql;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.RepeatEmitter;
import dev.postage.agent.library.request.Call;
import dev.postage.agent.sites.BuiltInMetric;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Makes calls through the JDBC interfaces, and the methods that may implement them, report to {@link PostageSql}. Whether such a
 * method really belongs to a JDBC object is decided at run time. Stateless.
 */
final class JdbcEmitter implements MetricEmitter {
    private static final String RUNTIME = "dev/postage/agent/boot/PostageSql";
    private static final String REPORT = "(Ljava/lang/Object;Ljava/lang/String;I[JI)V";

    JdbcEmitter() {
        // initialises the class before the program starts
        var unused = JdbcMethods.takesSql("");
    }

    @Override
    public void onEntry(MetricCode code) {
        int operation = implemented(code);
        if (operation == JdbcMethods.NONE) {
            return;
        }
        MethodVisitor mv = code.visitor();
        mv.visitVarInsn(Opcodes.ALOAD, 0); // this
        if (operation == PostageSql.CLOSE) {
            call(code, "closes", "(Ljava/lang/Object;)V"); // (empty)
            return;
        }
        if (JdbcMethods.takesSql(code.descriptor())) {
            mv.visitVarInsn(Opcodes.ALOAD, 1); // this, sql
        } else {
            mv.visitInsn(Opcodes.ACONST_NULL); // this, null
        }
        report(code, "enter", operation); // (empty)
    }

    @Override
    public void onExit(MetricCode code, boolean thrown) {
        int operation = implemented(code);
        if (operation != JdbcMethods.NONE && operation != PostageSql.CLOSE) {
            boolean created = operation == PostageSql.CREATE && !thrown;
            code.visitor().visitInsn(created ? Opcodes.DUP : Opcodes.ACONST_NULL); // statement or null
            call(code, "leave", "(Ljava/lang/Object;)V"); // (empty)
        }
    }

    @Override
    public void beforeCall(MetricCode code, Call call) {
        if (JdbcMethods.isJdbcInterface(call.owner())
                && call.name().startsWith("set")
                && call.descriptor().startsWith("(I")
                && !call.descriptor().startsWith("(I)")) {
            RepeatEmitter.parameter(code, call);
        }
        int operation = called(call);
        if (operation != JdbcMethods.NONE || advances(call)) {
            code.saveOperands(call);
        }
        if (operation != JdbcMethods.NONE && operation != PostageSql.CREATE) {
            code.pushOperand(0); // receiver
            pushSql(code, call); // receiver, sql
            report(code, "beforeCall", operation); // (empty)
        }
    }

    @Override
    public void afterCall(MetricCode code, Call call) {
        int operation = called(call);
        if (operation == PostageSql.CREATE) {
            code.visitor().visitInsn(Opcodes.DUP); // statement
            pushSql(code, call); // statement, sql
            call(code, "created", "(Ljava/lang/Object;Ljava/lang/String;)V"); // (empty)
        } else if (operation != JdbcMethods.NONE) {
            call(code, "afterCall", "()V");
        } else if (advances(call)) {
            code.visitor().visitInsn(Opcodes.DUP); // found
            code.pushOperand(0); // found, rows
            code.pushCounter(BuiltInMetric.SQL_ROWS); // found, rows, counts, slot
            call(code, "advanced", "(ZLjava/lang/Object;[JI)V"); // (empty)
        } else if (JdbcMethods.isJdbcInterface(call.owner()) && call.name().equals("getGeneratedKeys")) {
            code.visitor().visitInsn(Opcodes.DUP); // rows
            call(code, "gotGeneratedKeys", "(Ljava/lang/Object;)V"); // (empty)
        }
    }

    private static boolean advances(Call call) {
        return call.owner().equals("java/sql/ResultSet") && call.name().equals("next");
    }

    private static int implemented(MetricCode code) {
        boolean mayImplement = (code.access() & (Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC)) == Opcodes.ACC_PUBLIC;
        return mayImplement ? JdbcMethods.operation(code.name(), code.descriptor()) : JdbcMethods.NONE;
    }

    /** Operations that count nothing and give no text are left to the callee. */
    private static int called(Call call) {
        if (call.opcode() != Opcodes.INVOKEINTERFACE || !JdbcMethods.isJdbcInterface(call.owner())) {
            return JdbcMethods.NONE;
        }
        int operation = JdbcMethods.operation(call.name(), call.descriptor());
        return operation == PostageSql.CLOSE || operation == PostageSql.MANAGE ? JdbcMethods.NONE : operation;
    }

    private static void pushSql(MetricCode code, Call call) {
        if (JdbcMethods.takesSql(call.descriptor())) {
            code.pushOperand(1);
        } else {
            code.visitor().visitInsn(Opcodes.ACONST_NULL);
        }
    }

    /** Stack: ..., receiver, sql -> .... */
    private static void report(MetricCode code, String event, int operation) {
        code.push(operation); // receiver, sql, operation
        if (operation == PostageSql.EXECUTE || operation == PostageSql.EXECUTE_BATCH) {
            code.pushCounter(BuiltInMetric.SQL_STATEMENTS); // receiver, sql, operation, counts, slot
        } else if (operation == PostageSql.COMMIT) {
            code.pushCounter(BuiltInMetric.SQL_COMMITS);
        } else {
            code.visitor().visitInsn(Opcodes.ACONST_NULL);
            code.push(0);
        }
        call(code, event, REPORT); // (empty)
    }

    private static void call(MetricCode code, String name, String descriptor) {
        code.visitor().visitMethodInsn(Opcodes.INVOKESTATIC, RUNTIME, name, descriptor, false);
    }
}
