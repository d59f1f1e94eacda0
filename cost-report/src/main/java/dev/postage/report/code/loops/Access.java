package dev.postage.report.code.loops;

/**
 * A use of a database or a server.
 *
 * @param certain whether it really is of this kind. "No" means a mere possibility, which only shows what code could do
 *     before a change
 * @param callee such as {@code OrderRepository.findById}
 * @param subject distinguishes it from other uses at any commit: the project's declared method, an association, or a
 *     text in the code. Empty if it depends on the caller
 * @param statement its SQL or JPQL, if the code or a mapper file has it
 */
record Access(ItemCall.Kind kind, Answer certain, String callee, String subject, String statement) {
    Access as(ItemCall.Kind other, Answer answer) {
        return new Access(other, answer, callee, subject, statement);
    }
}
