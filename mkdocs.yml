# The manual as a site. Build it with packaging/manual/build. The navigation comes from docs/README.md.
site_name: Faultline
site_dir: target/manual
use_directory_urls: false # A browser does not open the index of a directory on disk.
hooks:
  - packaging/manual/hook.py
extra_css:
  - assets/manual.css
extra:
  generator: false

theme:
  name: material
  custom_dir: packaging/manual/theme
  font: false # The theme would load its fonts from another host.
  features:
    - search.highlight
  palette:
    primary: blue grey

markdown_extensions:
  - sane_lists
  - toc:
      permalink: true
      toc_depth: 3
  - pymdownx.highlight
  - pymdownx.superfences
