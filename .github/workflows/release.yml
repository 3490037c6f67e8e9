# Builds the files of a release (docs/howto/release.md). For a tag such as v1.1, it attaches them to the release of that name.
name: Release

on:
  push:
    tags: ["v[0-9]*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    container: debian:12 # the oldest system that the .deb is for
    timeout-minutes: 60
    env:
      DEBFULLNAME: ${{ vars.DEBFULLNAME }}
      DEBEMAIL: ${{ vars.DEBEMAIL }}
    steps:
      - name: Install what the scripts need to start
        run: |
          apt-get update -q
          apt-get install -y -q --no-install-recommends bzip2 ca-certificates curl git make xz-utils
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - name: Check that the tag names the version
        if: github.ref_type == 'tag'
        run: |
          version=$(.packaging/version.sh)
          [ "$GITHUB_REF_NAME" = "v$version" ] || { echo "the tag of version $version must be v$version"; exit 1; }
      - name: Build the files, and run the static program in an empty root
        run: make test-dist
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: build/dist
          if-no-files-found: error

  publish:
    if: github.ref_type == 'tag'
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: release
      - name: Attach the files to the release
        run: |
          gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1 ||
            gh release create "$GITHUB_REF_NAME" --verify-tag --title "Slotscope ${GITHUB_REF_NAME#v}" \
              --notes "See [the changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/docs/CHANGELOG.md)."
          gh release upload "$GITHUB_REF_NAME" release/* --clobber
