#!/bin/sh
# Gradescope runs this once, when it builds the image. Drydock itself is in the zip, so only a JDK may have to be installed.
set -eu

if javac -version 2>&1 | grep -Eq '^javac (2[5-9]|[3-9][0-9])'; then
  exit 0
fi
export DEBIAN_FRONTEND=noninteractive
apt-get update
apt-get install -y --no-install-recommends openjdk-25-jdk-headless
