package formula;

/** Parses sums and products of whole numbers by recursive descent. */
public final class Parser {
    public sealed interface Node {
        long value();
    }

    record Literal(long value) implements Node {}

    record Operation(char operator, Node left, Node right) implements Node {
        @Override
        public long value() {
            return operator == '+' ? left.value() + right.value() : left.value() * right.value();
        }
    }

    private final String text;
    private int position;

    public Parser(String text) {
        this.text = text;
    }

    public Node sum() {
        Node node = product();
        while (accept('+')) {
            node = new Operation('+', node, product());
        }
        return node;
    }

    private Node product() {
        Node node = operand();
        while (accept('*')) {
            node = new Operation('*', node, operand());
        }
        return node;
    }

    private Node operand() {
        if (accept('(')) {
            Node inner = sum();
            accept(')');
            return inner;
        }
        int start = position;
        while (Character.isDigit(peek())) {
            position++;
        }
        return new Literal(Long.parseLong(text.substring(start, position)));
    }

    private boolean accept(char expected) {
        boolean found = peek() == expected;
        position += found ? 1 : 0;
        return found;
    }

    private char peek() {
        return position < text.length() ? text.charAt(position) : 0;
    }
}
