# The rubric for the broadcast lab. `drydock grade --allow-programs` reads this file, and a teacher may edit it.
title: Broadcast
# The first of these files that a submission has is built and run. The skeleton's language comes last.
programs:
  - { file: node.sh, build: [sh, -n, node.sh], run: [sh, node.sh] }
  - { file: node.go, build: [go, build, -o, build/node, node.go], run: [build/node] }
  - { file: Node.java, build: [javac, -d, build, Node.java], run: [java, -Xmx64m, -XX:+UseSerialGC, -cp, build, Node] }
  - { file: node.mjs, build: [node, --check, node.mjs], run: [node, node.mjs] }
  - { file: node.rb, build: [ruby, -c, node.rb], run: [ruby, node.rb] }
  - { file: node.py, build: [python3, -X, pycache_prefix=build, -m, py_compile, node.py], run: [python3, node.py] }
parts:
  - title: Without faults
    checks:
      - name: One node
        points: 10
        rule: A node acknowledges each broadcast, and a read returns every value that it has acknowledged.
        scenario: checks/one-node.yaml
      - name: Five nodes
        points: 25
        rule: A value that one node has acknowledged reaches all others.
        needs: [One node]
        scenario: checks/five-nodes.yaml
  - title: With faults
    checks:
      - name: Lost messages
        points: 20
        rule: Every value reaches every node, even though a fifth of the messages are lost.
        needs: [Five nodes]
        scenario: checks/lost-messages.yaml
      - name: A partition
        points: 25
        rule: Nodes keep answering while they are cut off, and every value reaches every node once the network is back.
        needs: [Five nodes]
        scenario: checks/partition.yaml
  - title: Cost
    checks:
      - name: Few messages
        points: 20
        rule: >-
          Nine nodes exchange fewer than 8 messages per operation, and half of the values reach all nodes within
          a second.
        needs: [Lost messages, A partition]
        scenario: checks/few-messages.yaml
