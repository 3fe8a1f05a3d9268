name: Release
on:
  push:
    tags: ['v*']
permissions:
  contents: write
jobs:
  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # with tags
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: ops/package/release --packages
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file target/release-notes.md target/release/*
        env:
          GH_TOKEN: ${{ github.token }}
