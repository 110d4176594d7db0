# Copy these jobs to .gitlab-ci.yml. Keep .drydock, and delete the jobs that you do not need.
.drydock:
  image: maven:3-eclipse-temurin-25
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  variables:
    DRYDOCK_URL: https://example.org/OWNER/drydock.git
    # A branch, a tag or a full commit hash. A tag or a hash pins the results.
    DRYDOCK_REF: main
    XDG_CACHE_HOME: $CI_PROJECT_DIR/.cache
    MAVEN_OPTS: -Dmaven.repo.local=$CI_PROJECT_DIR/.cache/maven
  cache:
    key: drydock-$DRYDOCK_REF
    paths: [.cache/]
  before_script:
    - mkdir -p .cache && echo '*' >.cache/.gitignore
    - git init -q .cache/clone
    - git -C .cache/clone fetch -q --depth 1 "$DRYDOCK_URL" "$DRYDOCK_REF"
    - git -C .cache/clone checkout -q FETCH_HEAD
  artifacts:
    when: always
    paths: [runs/]
    reports:
      junit: drydock.xml

lint:
  extends: .drydock
  script:
    - .cache/clone/drydock lint compose.yaml --machines 3,4,8GiB --junit drydock.xml

faults:
  extends: .drydock
  script:
    - .cache/clone/drydock run scenarios/my.yaml --junit drydock.xml

slowdowns:
  extends: .drydock
  timeout: 1h
  variables:
    GIT_DEPTH: 0 # the whole history, so that the commit to compare with is there
  script:
    - .cache/clone/drydock bench --against "$CI_MERGE_REQUEST_DIFF_BASE_SHA"
