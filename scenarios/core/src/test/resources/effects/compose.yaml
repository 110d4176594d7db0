services:
  db: { image: db, deploy: { replicas: "${COUNT:-1}" } }
  debug: { image: debug, profiles: [debug] }
