version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      libraries:
        update-types: [minor, patch]
    # These change together, by the checklist in ops/docs/development/aeron.md.
    ignore:
      - dependency-name: io.aeron:*
      - dependency-name: org.agrona:*
      - dependency-name: uk.co.real-logic:*
  - package-ecosystem: npm
    directory: /gateway-egress/edge
    schedule:
      interval: monthly
    groups:
      tools:
        patterns: ['*']
  - package-ecosystem: terraform
    directory: /ops/terraform
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule:
      interval: monthly
