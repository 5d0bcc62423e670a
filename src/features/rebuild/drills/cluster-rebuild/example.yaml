apiVersion: firedrill.dev/v2
kind: Playbook
metadata:
  name: cluster-rebuild-example
  title: Rebuild the cluster elsewhere
spec:
  method:
    - name: Rebuild the cluster on new nodes
      drill: cluster-rebuild
      with: { from: /var/backups/etcd, kit: /mnt/safe/kit.tar.gz }
