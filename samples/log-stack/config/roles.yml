# Can add lines, but not read, change or delete them.
# This role is in a file on each node, and not in the ClusterContent, whose roles are stored in the security index. A node that
# cannot read that index refuses single lines with 403, and Filebeat drops them.
logs_writer:
  # Filebeat reads the version and the license. The init container reads the index template.
  cluster: [monitor]
  indices:
    - names: ["logs-*", "refused-*"]
      privileges: [auto_configure, create_doc]
