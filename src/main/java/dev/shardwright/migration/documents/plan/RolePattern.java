package dev.shardwright.migration.documents.plan;

import java.math.BigInteger;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Matches the name of an index with an entry of {@code names} in a role: a name, a pattern with * and ?, or a regular
 * expression of Lucene between slashes. That has operators which Java lacks, such as the complement.
 *
 * <p>The value of each part of an expression is the set of the spans of the name that it matches: for each start, the
 * ends. So no expression needs exponential time.
 */
final class RolePattern {
    private static final int DEEPEST = 100;

    private final int[] pattern;
    private final int[] name;
    private int position;
    private int depth;

    private RolePattern(String expression, String name) {
        this.pattern = expression.codePoints().toArray();
        this.name = name.codePoints().toArray();
    }

    /** Empty if the pattern is not valid. */
    static Optional<Boolean> matches(String pattern, String name) {
        try {
            if (pattern.startsWith("/")) {
                require(pattern.length() > 1 && pattern.endsWith("/"));
                return Optional.of(new RolePattern(pattern.substring(1, pattern.length() - 1), name).matchesWhole());
            }
            return Optional.of(
                    (pattern.contains("*") || pattern.contains("?"))
                            ? new RolePattern(ofWildcards(pattern), name).matchesWhole()
                            : pattern.equals(name));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static String ofWildcards(String pattern) {
        StringBuilder expression = new StringBuilder();
        int[] all = pattern.codePoints().toArray();
        int next = 0;
        while (next < all.length) {
            int one = all[next++];
            if (one == '*' || one == '?') {
                expression.append(one == '*' ? '@' : '.');
            } else {
                int literal = one == '\\' && next < all.length ? all[next++] : one;
                expression.append(Character.isLetter(literal) ? "" : "\\").appendCodePoint(literal);
            }
        }
        return expression.toString();
    }

    private boolean matchesWhole() {
        BitSet[] spans = pattern.length == 0 ? text("") : union();
        require(position == pattern.length);
        return spans[0].get(name.length);
    }

    private BitSet[] union() {
        BitSet[] spans = intersection();
        while (takes('|')) {
            spans = either(spans, intersection());
        }
        return spans;
    }

    private BitSet[] intersection() {
        BitSet[] spans = sequence();
        while (takes('&')) {
            BitSet[] left = spans;
            BitSet[] right = sequence();
            spans = spans((start, end) -> left[start].get(end) && right[start].get(end));
        }
        return spans;
    }

    private BitSet[] sequence() {
        BitSet[] spans = repetition();
        while (position < pattern.length && !isAt(")|&")) {
            spans = joined(spans, repetition());
        }
        return spans;
    }

    private BitSet[] repetition() {
        BitSet[] spans = term();
        while (isAt("?*+{")) {
            int operator = next();
            int least = operator == '+' ? 1 : 0;
            int most = operator == '?' ? 1 : Integer.MAX_VALUE;
            if (operator == '{') {
                String[] limits = until('}').split(",", 2);
                least = Integer.parseInt(limits[0]);
                most = limits.length == 1 ? least : limits[1].isEmpty() ? most : Integer.parseInt(limits[1]);
                require(0 <= least && least <= most);
            }
            spans = joined(repeated(spans, least), repeated(either(spans, text("")), most - least));
        }
        return spans;
    }

    /** More repetitions than the name has characters can only add empty ones, so they change nothing. */
    private BitSet[] repeated(BitSet[] spans, int times) {
        BitSet[] all = text("");
        for (int done = 0; done < Math.min(times, name.length + 1); done++) {
            all = joined(all, spans);
        }
        return all;
    }

    private BitSet[] term() {
        require(++depth <= DEEPEST);
        int first = next();
        BitSet[] spans =
                switch (first) {
                    case '~' -> complement(term());
                    case '(' -> group();
                    case '[' -> character(characterClass());
                    case '.' -> character(any -> true);
                    case '@' -> spans((start, end) -> true);
                    case '#' -> spans((start, end) -> false);
                    case '"' -> text(until('"'));
                    case '<' -> interval(until('>').split("-", -1));
                    case '\\' -> character(escaped(next()));
                    default -> character(one -> one == first);
                };
        depth--;
        return spans;
    }

    private BitSet[] complement(BitSet[] others) {
        return spans((start, end) -> !others[start].get(end));
    }

    private BitSet[] group() {
        BitSet[] spans = isAt(")") ? text("") : union();
        require(takes(')'));
        return spans;
    }

    private IntPredicate characterClass() {
        boolean isNegated = takes('^');
        BitSet members = new BitSet();
        do {
            IntPredicate item = classItem();
            IntStream.of(name).filter(item).forEach(members::set);
        } while (!takes(']'));
        return one -> members.get(one) != isNegated;
    }

    private IntPredicate classItem() {
        boolean isEscaped = takes('\\');
        int from = next();
        if (isEscaped && "dDsSwW".indexOf(from) >= 0) {
            return escaped(from);
        }
        if (takes('-')) {
            takes('\\');
            int to = next();
            return one -> from <= one && one <= to;
        }
        return one -> one == from;
    }

    private static IntPredicate escaped(int letter) {
        return switch (letter) {
            case 'd' -> one -> one < 128 && Character.isDigit(one);
            case 'w' -> one -> one == '_' || (one < 128 && Character.isLetterOrDigit(one));
            case 's' -> one -> " \t\n\r".indexOf(one) >= 0;
            case 'D', 'W', 'S' -> escaped(Character.toLowerCase(letter)).negate();
            default -> one -> one == letter;
        };
    }

    /** If both limits have the same number of digits, a number must have that many, too. */
    private BitSet[] interval(String[] limits) {
        require(limits.length == 2);
        BigInteger one = new BigInteger(limits[0]);
        BigInteger other = new BigInteger(limits[1]);
        return texts(digits -> digits.matches("[0-9]+")
                && (limits[0].length() != limits[1].length() || digits.length() == limits[0].length())
                && new BigInteger(digits).compareTo(one.min(other)) >= 0
                && new BigInteger(digits).compareTo(one.max(other)) <= 0);
    }

    private BitSet[] character(IntPredicate matches) {
        return spans((start, end) -> end == start + 1 && matches.test(name[start]));
    }

    private BitSet[] text(String literal) {
        return texts(literal::equals);
    }

    private BitSet[] texts(Predicate<String> matches) {
        return spans((start, end) -> matches.test(new String(name, start, end - start)));
    }

    private BitSet[] either(BitSet[] left, BitSet[] right) {
        return spans((start, end) -> left[start].get(end) || right[start].get(end));
    }

    private static BitSet[] joined(BitSet[] left, BitSet[] right) {
        BitSet[] all = new BitSet[left.length];
        for (int start = 0; start < all.length; start++) {
            BitSet ends = new BitSet();
            left[start].stream().forEach(middle -> ends.or(right[middle]));
            all[start] = ends;
        }
        return all;
    }

    private BitSet[] spans(BiPredicate<Integer, Integer> matches) {
        BitSet[] all = new BitSet[name.length + 1];
        for (int start = 0; start < all.length; start++) {
            all[start] = new BitSet();
            for (int end = start; end < all.length; end++) {
                all[start].set(end, matches.test(start, end));
            }
        }
        return all;
    }

    private String until(char last) {
        int start = position;
        while (!takes(last)) {
            next();
        }
        return new String(pattern, start, position - start - 1);
    }

    private boolean isAt(String characters) {
        return position < pattern.length && characters.indexOf(pattern[position]) >= 0;
    }

    private boolean takes(char wanted) {
        boolean isNext = isAt(String.valueOf(wanted));
        position += isNext ? 1 : 0;
        return isNext;
    }

    private int next() {
        require(position < pattern.length);
        return pattern[position++];
    }

    private static void require(boolean isValid) {
        if (!isValid) {
            throw new IllegalArgumentException("the pattern is not valid");
        }
    }
}
