version: 2
updates:
  # The root directory covers the workflows and action.yml.
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    # A compromised release is usually withdrawn within days.
    cooldown:
      default-days: 7
    groups:
      actions:
        patterns: ['*']
