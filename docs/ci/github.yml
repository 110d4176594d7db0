# Copy this to .github/workflows/drydock.yml. Delete the jobs and steps that you do not need:
# "check" is for Compose files and scenarios, "slowdowns" for benchmarks.
# The action must name the GitHub repository that you got Drydock from; docs/ci.md shows how to
# use a package instead. To pin the version, replace @main with a tag or a full commit hash.
name: Drydock
on: pull_request
permissions:
  contents: read
jobs:
  check:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - name: Can it be deployed?
        uses: OWNER/drydock@main
        with:
          arguments: lint compose.yaml --machines 3,4,8GiB
          junit: lint.xml
      - name: Does it survive the faults?
        if: ${{ !cancelled() }}
        uses: OWNER/drydock@main
        with:
          arguments: run scenarios/my.yaml
          junit: run.xml
      - name: Keep the reports
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: drydock
          path: |
            *.xml
            runs/

  slowdowns:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 2
      - uses: actions/cache@v5
        with:
          path: ~/.cache/drydock
          key: drydock-builds-${{ github.event.pull_request.base.sha }}
          restore-keys: drydock-builds-
      # GitHub checks out the merge commit, so HEAD^1 is the pull request's target branch.
      - uses: OWNER/drydock@main
        with:
          arguments: bench --against HEAD^1
