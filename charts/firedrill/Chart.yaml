apiVersion: v2
name: firedrill
description: Disaster-recovery drills on many clusters, on a schedule, with reports in a bucket
type: application
version: 0.8.0-dev
appVersion: 0.8.0-dev
# Retries for each index of a Job.
kubeVersion: ">=1.29.0-0"
