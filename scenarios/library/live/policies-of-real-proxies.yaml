scenario: Do nginx and HAProxy rank their policies as the simulator does?
about: >
  Both proxies have these four policies. Two fast and two slow servers get the same requests under each; random and
  round-robin keep the slow ones busy three quarters of the time. Run `drydock live policies-of-real-proxies --system
  nginx --trials 3`, and the same with `--system haproxy`. Look at the order of the policies on both sides, and at the
  configurations in the folder `proxy` of the run.
seed: 5
duration: 30s
services:
  api:
    traffic: { arrivals: { poisson: 60/s } }
    work: 100ms..300ms
    servers:
      groups:
        - { count: 2, cores: 4, speed: 4 }
        - { count: 2, cores: 4, speed: 1 }
    balancer:
      policy: [random, round-robin, two-choices, least-outstanding]
measure: { warmup: 5s, trials: 20 }
answer: sojourn.mean
expect: [sojourn.mean < 1s]
