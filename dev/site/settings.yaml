# The settings of Zensical. build.py adds the menu and the address of the repository.
site_name: Shardwright
site_description: The manual of Shardwright, a Kubernetes operator for Elasticsearch
docs_dir: source
site_dir: html
use_directory_urls: false
# assets/search.js replaces the theme's search, so that single rows of the reference are found and rank below the guides.
plugins:
  - search: {enabled: false}
markdown_extensions:
  - attr_list
  - toc: {permalink: true, toc_depth: 3}
extra_css: [assets/site.css]
extra_javascript:
  - {path: assets/search-dialog.js, type: module}
theme:
  custom_dir: theme
  font: false
  features: [content.code.copy, toc.follow]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default}
    - {media: "(prefers-color-scheme: dark)", scheme: slate}
