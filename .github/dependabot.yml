# The versions in dev/versions and dev/go belong together with checksums and documentation, and are changed by hand.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: {interval: weekly}
    groups:
      # The operator SDK is released for one version of Quarkus and of fabric8.
      quarkus:
        patterns: ["io.quarkus*", "io.quarkiverse*", "io.javaoperatorsdk*", "io.fabric8*"]
      libraries:
        update-types: [minor, patch]

  - package-ecosystem: docker
    directories: [/, /.devcontainer]
    schedule: {interval: weekly}

  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: monthly}
    groups:
      actions:
        patterns: ["*"]

  - package-ecosystem: pip
    directory: /dev/site
    schedule: {interval: monthly}
    groups:
      site-generator:
        patterns: ["*"]

  - package-ecosystem: npm
    directory: /dev/site
    schedule: {interval: monthly}
    groups:
      site-scripts:
        patterns: ["*"]
