package dev.shardwright.cluster.security.realm;

import dev.shardwright.base.util.CommaList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The files users and users_roles of one Secret, in Elasticsearch's formats. Elasticsearch skips a line that is not valid;
 * here it is an error. Messages quote nothing from the file users, because any part of a damaged line can be a secret.
 */
record UserFile(List<User> users, List<Member> members) {
    static final String USERS = "users";
    static final String USERS_ROLES = "users_roles";

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** One line of the file users. */
    record User(EntryLocation place, String name, String hash) {
        /** Without the hash, because this text may be written to a log. */
        @Override
        public String toString() {
            return "User[" + name + "]";
        }
    }

    /** One user in a line of users_roles. */
    record Member(EntryLocation place, String role, String user) {}

    /** Where an entry is. The first line has the number 1. */
    record EntryLocation(String secret, String key, int line) {
        InvalidCredentialsException invalid(String problem) {
            return new InvalidCredentialsException("spec.auth.userFiles: " + describe() + ": " + problem);
        }

        String describe() {
            return "Secret " + secret + ", key " + key + ", line " + line;
        }
    }

    private record Line(EntryLocation place, String name, String value) {}

    /**
     * Reads both files.
     *
     * @throws InvalidCredentialsException for the first line that is not valid
     */
    static UserFile parse(String secret, String users, String usersRoles) throws InvalidCredentialsException {
        List<User> hashed = new ArrayList<>();
        for (Line line : lines(secret, USERS, users, "name:hash")) {
            check(line.place(), "the user name", line.name());
            if (!HashFormats.isKnown(line.value())) {
                throw line.place()
                        .invalid("the text after the colon is not a password hash that Elasticsearch knows ("
                                + HashFormats.NAMES
                                + "). Create the line with elasticsearch-users, or put a password that is"
                                + " not hashed into a Secret of spec.auth.users");
            }
            hashed.add(new User(line.place(), line.name(), line.value()));
        }
        List<Member> members = new ArrayList<>();
        for (Line line : lines(secret, USERS_ROLES, usersRoles, "role:user,user")) {
            check(line.place(), "the role name", line.name());
            for (String user : CommaList.entries(line.value())) {
                check(line.place(), "a user name", user);
                members.add(new Member(line.place(), line.name(), user));
            }
        }
        return new UserFile(hashed, members);
    }

    private static List<Line> lines(String secret, String key, String text, String format)
            throws InvalidCredentialsException {
        List<String> all = (text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text)
                .lines()
                .map(String::strip)
                .toList();
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).isEmpty() || all.get(i).startsWith("#")) {
                continue;
            }
            EntryLocation place = new EntryLocation(secret, key, i + 1);
            String[] parts = all.get(i).split(":", 2);
            if (parts.length < 2) {
                throw place.invalid("there is no colon. Write " + format + ", or begin a comment with #");
            }
            lines.add(new Line(place, parts[0].strip(), parts[1].strip()));
        }
        return lines;
    }

    private static void check(EntryLocation place, String what, String name) throws InvalidCredentialsException {
        Optional<String> problem = RealmNames.problem(name);
        if (problem.isPresent()) {
            throw place.invalid(what + " " + problem.get());
        }
    }
}
