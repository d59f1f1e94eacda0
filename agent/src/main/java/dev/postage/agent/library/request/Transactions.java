package dev.postage.agent.library.request;

import java.util.List;

/**
 * A {@code @Transactional} listener or job has returned by the time its transaction ends. It still owns that work, because JPA sends its
 * inserts and updates only then.
 */
final class Transactions implements Framework {

    private static final String SPRING = "org/springframework/transaction/interceptor/TransactionAspectSupport";
    private static final String QUARKUS = "io/quarkus/narayana/jta/runtime/interceptor/TransactionalInterceptorBase";

    @Override
    public String name() {
        return "@Transactional";
    }

    @Override
    public List<Hook> hooks() {
        // the plain hooks enclose both the transactional method and the end of its transaction
        return Hook.allRequired(
                new Hook(SPRING, "invokeWithinTransaction"),
                new Ends(SPRING, "commitTransactionAfterReturning"),
                new Ends(SPRING, "completeTransactionAfterThrowing"),
                new Hook(QUARKUS, "invokeInOurTx"),
                new Ends(QUARKUS, "endTransaction"));
    }

    private static final class Ends extends Hook {
        Ends(String owner, String method) {
            super(owner, method);
        }

        @Override
        public void enter(Call call) {
            if (call.current() == Request.NONE) {
                call.resume(call.previous());
            }
        }
    }
}
