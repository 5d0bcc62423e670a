# Drills on kind for two versions of Kubernetes, and one index over both. Copy it to .gitlab-ci.yml, and add a pipeline schedule.
# Outside a clone of Firedrill, replace `local` with `project` and `file`.
stages: [test, index]

workflow:
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule" || $CI_PIPELINE_SOURCE == "web"

include:
  - local: templates/firedrill.yml
    inputs: { name: drill-1.33, playbooks: suites/weekly, node-image: "kindest/node:v1.33.4" }
  - local: templates/firedrill.yml
    inputs: { name: drill-1.34, playbooks: suites/weekly, node-image: "kindest/node:v1.34.0" }

index:
  stage: index
  when: always
  image: node:26-bookworm-slim
  script:
    - npm ci
    - npx --no firedrill report merge all reports
  artifacts:
    paths: [all/]
