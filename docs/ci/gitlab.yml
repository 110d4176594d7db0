# Copy these jobs to .gitlab-ci.yml.
.drydock:
  image: maven:3-eclipse-temurin-21
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  variables:
    DRYDOCK: https://example.org/OWNER/drydock.git
    DRYDOCK_TAG: v0.4.0 # part of the folder's name, so that runners with an older clone get the new version too
    XDG_CACHE_HOME: $CI_PROJECT_DIR/.cache
    MAVEN_OPTS: -Dmaven.repo.local=$CI_PROJECT_DIR/.cache/maven
  cache:
    key: drydock-$DRYDOCK_TAG
    paths: [.cache/]
  before_script:
    - test -d .cache/$DRYDOCK_TAG || git clone --depth 1 --branch $DRYDOCK_TAG "$DRYDOCK" .cache/$DRYDOCK_TAG
  artifacts:
    when: always
    paths: [runs/]
    reports:
      junit: drydock.xml

lint:
  extends: .drydock
  script:
    - .cache/$DRYDOCK_TAG/drydock lint compose.yaml --machines 3,4,8GiB --junit drydock.xml

faults:
  extends: .drydock
  script:
    - .cache/$DRYDOCK_TAG/drydock run scenarios/my.yaml --junit drydock.xml

slowdowns:
  extends: .drydock
  timeout: 1h
  variables:
    GIT_DEPTH: 0 # the whole history, so that the commit to compare with is there
  script:
    - .cache/$DRYDOCK_TAG/drydock bench --against "$CI_MERGE_REQUEST_DIFF_BASE_SHA"
