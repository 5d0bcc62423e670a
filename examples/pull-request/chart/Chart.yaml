apiVersion: v2
name: shop
description: A small shop whose requests survive restarts, drains and lost nodes
version: 0.1.0
# For the preStop hook that sleeps.
kubeVersion: ">=1.30.0-0"
