? [a, b]
: c
services: {}
