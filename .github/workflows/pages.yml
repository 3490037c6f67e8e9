# Publishes the course to GitHub Pages (docs/howto/site.md): on demand, and after each push to the default branch
# if the repository variable PUBLISH_SITE is "true".
name: Pages

on:
  push:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    if: >-
      github.event_name == 'workflow_dispatch' ||
      (vars.PUBLISH_SITE == 'true' && github.ref == format('refs/heads/{0}', github.event.repository.default_branch))
    runs-on: ubuntu-latest
    container: debian:12 # the version of Emscripten with which the player is tested
    timeout-minutes: 30
    steps:
      - name: Install what the scripts need to start
        run: |
          apt-get update -q
          apt-get install -y -q --no-install-recommends bzip2 ca-certificates git make
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: make site SMALLEST=1
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/site

  publish:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    concurrency: pages
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
