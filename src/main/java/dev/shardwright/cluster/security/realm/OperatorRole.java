package dev.shardwright.cluster.security.realm;

/**
 * The further roles of the operator's own user. It has each only while a resource of the cluster needs it. Stored ILM
 * policies run with SNAPSHOTS or CONTENT, so both must keep their names and the index privilege manage.
 */
public enum OperatorRole {
    /**
     * For SnapshotRepositories, running Restores and IndexLifecycles: count documents, and restore and change indices.
     * In version 9.3, one ordinary data stream of Kibana has a restricted name. A recovery restores it, so the next
     * attempt and a standby must delete it. That checks only the name of the stream.
     */
    SNAPSHOTS("shardwright_snapshots", """
            indices:
            - names: ['*']
              privileges: [read, manage]
            - names: ['.workflows-execution-data-stream-logs']
              privileges: [delete_index]
              allow_restricted_indices: true
            """),

    /**
     * The role for the API keys of ElasticUsers. Reading roles is named by its action: version 7 has no privilege
     * read_security, and drops a role with a privilege that it does not know.
     */
    API_KEYS("shardwright_api_keys", """
            cluster: [manage_api_key, grant_api_key, 'cluster:admin/xpack/security/role/get']
            """),

    /**
     * For Migrations that copy documents, together with SNAPSHOTS: write the orders for their Jobs, and read the reports. It
     * also comes with CONTENT, so that copyFrom can begin while the nodes load SNAPSHOTS.
     */
    MIGRATIONS("shardwright_migrations", """
            indices:
            - names: ['shardwright-migration-*']
              privileges: [read, write]
            """),

    /**
     * The role for ClusterContents: it manages settings, templates, pipelines, policies, roles and indices, but no
     * documents.
     */
    CONTENT("shardwright_content", """
            cluster: [all]
            indices:
            - names: ['*']
              privileges: [manage]
            """);

    private final String roleName;
    private final String definition;

    OperatorRole(String roleName, String definition) {
        this.roleName = roleName;
        this.definition = definition;
    }

    /** The name of the role in Elasticsearch. */
    public String roleName() {
        return roleName;
    }

    /** The entry of the role in roles.yml. */
    String yaml() {
        return roleName + ":\n" + definition.indent(2);
    }
}
