name: Drydock
description: Runs Drydock from this repository, shows the result in the job's summary, and writes it as JUnit XML.
branding:
  icon: anchor
  color: blue
inputs:
  arguments:
    description: What to type after "drydock", such as "lint compose.yaml" or "validate scenarios/*.yaml". Quotes and file patterns work as in a shell; variables and pipes do not.
    required: true
  working-directory:
    description: Folder to work in.
    default: .
  junit:
    description: JUnit file to write, relative to that folder. Not used if the command cannot write one, or the arguments include --junit. Empty for none.
    default: drydock-junit.xml
outputs:
  status:
    description: Exit status of the command.
    value: ${{ steps.drydock.outputs.status }}
  junit:
    description: The JUnit file, relative to the workspace; empty if there is none.
    value: ${{ steps.drydock.outputs.junit }}
runs:
  using: composite
  steps:
    - name: Find Java
      id: java
      shell: bash
      run: '"$GITHUB_ACTION_PATH/scenarios/cli/src/main/sh/action.sh" java'
    - name: Install Java
      if: steps.java.outputs.home == ''
      id: install
      uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
        # This Java is for Drydock alone: the job keeps its JAVA_HOME, its PATH, and Maven's settings and toolchains.
        set-default: false
        overwrite-settings: false
        settings-path: ${{ runner.temp }}/drydock-java
    - name: Keep the libraries that the build downloads
      uses: actions/cache@v5
      with:
        path: |
          ~/.m2/repository
          ~/.m2/wrapper
        key: drydock-${{ runner.os }}-${{ steps.java.outputs.libraries }}
    - name: Run Drydock
      id: drydock
      shell: bash
      run: '"$GITHUB_ACTION_PATH/scenarios/cli/src/main/sh/action.sh" run'
      env:
        DRYDOCK_JAVA_HOME: ${{ steps.java.outputs.home || steps.install.outputs.path }}
        DRYDOCK_ARGUMENTS: ${{ inputs.arguments }}
        DRYDOCK_FOLDER: ${{ inputs.working-directory }}
        DRYDOCK_JUNIT: ${{ inputs.junit }}
