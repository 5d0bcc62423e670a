# Prints the versions of the kubelet and the container runtime, and containerd's configuration.
# shellcheck shell=sh

echo "== kubelet"; kubelet --version 2>/dev/null
echo "== containerd"; containerd --version 2>/dev/null
echo "== crio"; crio --version 2>/dev/null
echo "== runtime"; containerd config dump 2>/dev/null
