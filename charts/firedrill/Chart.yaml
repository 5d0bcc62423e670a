apiVersion: v2
name: firedrill
description: Disaster-recovery drills on many clusters, on a schedule, with reports in a bucket
type: application
version: 0.7.0
appVersion: 0.7.0
# Retries for each index of a Job.
kubeVersion: ">=1.29.0-0"
