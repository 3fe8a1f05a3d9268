# The manual as a site: run ops/site/build. pages.py supplies the pages and the navigation.
site_name: Lockstep
docs_dir: ../docs
site_dir: ../../target/site
use_directory_urls: false
hooks: [pages.py]
watch: [../runbooks, ../examples, ../../README.md]

theme:
  name: material
  font: false # loads nothing from other hosts
  features: [content.code.copy, navigation.footer, search.highlight]
  palette:
    - { media: "(prefers-color-scheme: light)", scheme: default }
    - { media: "(prefers-color-scheme: dark)", scheme: slate }

markdown_extensions:
  - pymdownx.superfences
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify { kwds: { case: lower } } # the same anchors as GitHub

validation:
  absolute_links: warn
  anchors: warn
  unrecognized_links: warn
  omitted_files: ignore
