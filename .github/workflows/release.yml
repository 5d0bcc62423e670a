# A tag such as v1.2.3 makes a release. CONTRIBUTING.md lists what to set up first.
# Neither this workflow nor npm's provenance has ever run. `.ci/full release` tests its script.
name: Release
on:
  push:
    tags: ["v*.*.*"]
permissions:
  contents: read
concurrency: release-${{ github.ref }}
jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  publish:
    needs: ci
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
      id-token: write # For npm's provenance and trusted publishing.
    env:
      REGISTRY: ghcr.io
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci --ignore-scripts && npm run build && npm run audit
      - name: Log in
        env:
          TOKEN: ${{ github.token }}
        run: |
          # Helm uses Docker's login.
          docker login "$REGISTRY" --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
      - name: Publish the image, the chart and the package
        env:
          NPM_CONFIG_PROVENANCE: "true"
        run: npm run release -- --publish --tag "$GITHUB_REF_NAME" --registry "$REGISTRY/${GITHUB_REPOSITORY_OWNER,,}"
      - name: Attach the files to the tag
        env:
          GH_TOKEN: ${{ github.token }}
          TAG: ${{ github.ref_name }}
          PRERELEASE: ${{ contains(github.ref_name, '-') }}
        run: |
          gh release view "$TAG" >/dev/null 2>&1 ||
            gh release create "$TAG" --draft --verify-tag --prerelease="$PRERELEASE" \
              --notes "See the [changelog]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$TAG/CHANGELOG.md)."
          gh release upload "$TAG" --clobber release/*
          gh release edit "$TAG" --draft=false

  site:
    needs: publish
    if: ${{ !contains(github.ref_name, '-') }}
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release download "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --pattern 'site-*'
          tar -xzf site-*.tar.gz
      # A repeated job must not upload a second artifact of the same name.
      - uses: actions/upload-pages-artifact@v5
        with:
          name: site-${{ github.run_attempt }}
          path: site
      - id: deploy
        uses: actions/deploy-pages@v5
        with:
          artifact_name: site-${{ github.run_attempt }}
