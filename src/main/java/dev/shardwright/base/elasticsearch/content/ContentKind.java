package dev.shardwright.base.elasticsearch.content;

/** The kinds of named objects that are stored and replaced as a whole. */
public enum ContentKind {
    SynonymSet,
    LifecyclePolicy,
    Pipeline,
    ComponentTemplate,
    IndexTemplate,
    Role,
    RoleMapping
}
