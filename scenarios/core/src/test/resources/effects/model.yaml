network: { latency: 7ms }
services: { api: { balancer: { latency: 7ms } } }
