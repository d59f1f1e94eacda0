package dev.postage.report.cost.size;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;

/**
 * The cost of one message as a function of its size n. The numbers are already rounded for people to read.
 *
 * @param terms to be added up, the slowest-growing first; at least one
 */
public record Formula(List<Term> terms) {
    /**
     * One term, such as 4.5 n².
     *
     * @param complexity the function of n; logarithms are to base 2
     * @param coefficient its factor, which may be negative in any term but the leading one
     * @param parameter the exponent of a {@code POLYNOMIAL} term, or the base of an {@code EXPONENTIAL} one; otherwise 0
     */
    public record Term(Complexity complexity, BigDecimal coefficient, BigDecimal parameter) {
        /** @throws IllegalArgumentException if the parameter is negative or absurdly large */
        public Term {
            if (parameter.signum() < 0 || Double.isInfinite(parameter.doubleValue())) {
                throw new IllegalArgumentException("the exponent or base of a term is out of range");
            }
        }

        /** A term that needs no parameter. */
        public Term(Complexity complexity, BigDecimal coefficient) {
            this(complexity, coefficient, BigDecimal.ZERO);
        }

        /** The value at a size of at least 1. The function of n is capped at about 10³⁰⁸. */
        public BigDecimal at(long size) {
            double value = new Shape(complexity, parameter.doubleValue()).at(size);
            return coefficient.multiply(BigDecimal.valueOf(value), MathContext.DECIMAL64);
        }
    }

    /** @throws IllegalArgumentException if there is no term */
    public Formula {
        if (terms.isEmpty()) {
            throw new IllegalArgumentException("a formula needs at least one term");
        }
        terms = terms.stream()
                .sorted(Comparator.comparing(Term::complexity).thenComparing(Term::parameter))
                .toList();
    }

    /** The term that grows fastest. */
    public Term leading() {
        return terms.getLast();
    }

    /** The cost per message at a size of at least 1. It is never negative, and may exceed 64 bits. */
    public BigDecimal at(long size) {
        return terms.stream()
                .map(term -> term.at(size))
                .reduce(BigDecimal.ZERO, BigDecimal::add)
                .max(BigDecimal.ZERO);
    }
}
