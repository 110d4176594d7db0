services:
  db: { image: "db:2", deploy: { replicas: 2 } }
