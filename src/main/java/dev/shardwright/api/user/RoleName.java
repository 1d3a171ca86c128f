package dev.shardwright.api.user;

/** The rule for the roles of an ElasticUser. Other names could add lines or members to the files of the file realm. */
public final class RoleName {
    /** Names that begin with _ are internal to Elasticsearch. */
    public static final String FORM = "^[!-\"$-+.-9;-^`-~-]([ -+.-9;-~-]*[!-+.-9;-~-])?$";

    public static final String RULE = "self.all(role, role.matches('" + FORM + "'))";
    public static final String MESSAGE = "a role name must have only printable ASCII characters, no colon, no comma"
            + " and no space at its ends, and must not begin with # or _";

    private RoleName() {}
}
