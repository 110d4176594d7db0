// A node for every exercise of Gossip Glomers; its argument is the workload. It makes the system calls of a node that uses
// Maelstrom's Go library: it logs each message, handles it in a new goroutine, and writes the line break by itself.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"sync"
	"time"
)

type fields = map[string]any

type body struct {
	Type, Key                  string
	ID                         int      `json:"msg_id"`
	InReplyTo                  int      `json:"in_reply_to"`
	NodeIDs                    []string `json:"node_ids"`
	Echo                       any
	Message, Delta, Msg, Value int
	Messages                   []int
	Keys                       []string
	Offsets                    map[string]int
	Topology                   map[string][]string
	Txn                        [][3]any
}

var (
	// A handler holds the lock, except while it waits for an answer.
	lock      sync.Mutex
	me        string
	nodes     []string
	lastID    int
	pending   = map[int]chan body{}
	seen      = map[int]bool{}
	unsent    = map[string][]int{}
	logs      = map[string][]int{}
	committed = map[string]int{}
	registers = map[any]any{}
)

func send(dest string, content fields) {
	line, _ := json.Marshal(fields{"src": me, "dest": dest, "body": content})
	log.Printf("out %s", line)
	os.Stdout.Write(line)
	os.Stdout.WriteString("\n")
}

// ask returns the answer, which has no type after a timeout.
func ask(dest string, content fields) body {
	lastID++
	answers := make(chan body, 1)
	pending[lastID], content["msg_id"] = answers, lastID
	send(dest, content)
	lock.Unlock()
	defer lock.Lock()
	timeout := time.NewTimer(time.Second)
	defer timeout.Stop()
	select {
	case answer := <-answers:
		return answer
	case <-timeout.C:
		return body{}
	}
}

func read(service, key string) body {
	return ask(service, fields{"type": "read", "key": key})
}

func swap(service, key string, from, to int) bool {
	return ask(service, fields{"type": "cas", "key": key, "from": from, "to": to, "create_if_not_exists": true}).Type == "cas_ok"
}

func gossip(neighbour string) {
	for range time.Tick(100 * time.Millisecond) {
		lock.Lock()
		if batch := unsent[neighbour]; len(batch) > 0 && ask(neighbour, fields{"type": "gossip", "messages": batch}).Type != "" {
			unsent[neighbour] = unsent[neighbour][len(batch):]
		}
		lock.Unlock()
	}
}

func broadcast(src string, request body, answer fields) {
	switch request.Type {
	case "topology":
		for _, neighbour := range request.Topology[me] {
			unsent[neighbour] = nil
			go gossip(neighbour)
		}
	case "read":
		values := []int{}
		for value := range seen {
			values = append(values, value)
		}
		answer["messages"] = values
	case "broadcast":
		request.Messages = []int{request.Message}
	}
	for _, value := range request.Messages {
		for neighbour := range unsent {
			if neighbour != src && !seen[value] {
				unsent[neighbour] = append(unsent[neighbour], value)
			}
		}
		seen[value] = true
	}
}

func counter(request body, answer fields) {
	// A write moves this node to the newest version of the store.
	ask("seq-kv", fields{"type": "write", "key": me, "value": lastID})
	sum := read("seq-kv", "sum").Value
	for request.Type == "add" && !swap("seq-kv", "sum", sum, sum+request.Delta) {
		sum = read("seq-kv", "sum").Value
	}
	if request.Type == "read" {
		answer["value"] = sum
	}
}

// Several nodes keep each message under its own key of lin-kv, and remember those that they have seen.
func slot(key string, offset int) string {
	return fmt.Sprint(key, "/", offset)
}

func remember(key string, offset, message int) {
	if offset == len(logs[key]) {
		logs[key] = append(logs[key], message)
	}
}

func fetch(key string) bool {
	offset := len(logs[key])
	stored := read("lin-kv", slot(key, offset))
	if stored.Type == "read_ok" {
		remember(key, offset, stored.Value)
	}
	return stored.Type == "read_ok"
}

func kafka(request body, answer fields) {
	shared := len(nodes) > 1
	switch request.Type {
	case "send":
		offset := len(logs[request.Key])
		for shared && !swap("lin-kv", slot(request.Key, offset), -1, request.Msg) {
			fetch(request.Key)
			offset = len(logs[request.Key])
		}
		remember(request.Key, offset, request.Msg)
		answer["offset"] = offset
	case "poll":
		found := map[string][][2]int{}
		for key, offset := range request.Offsets {
			for shared && fetch(key) {
			}
			for ; offset < len(logs[key]); offset++ {
				found[key] = append(found[key], [2]int{offset, logs[key][offset]})
			}
		}
		answer["msgs"] = found
	case "commit_offsets":
		for key, offset := range request.Offsets {
			committed[key] = offset
			if shared {
				ask("seq-kv", fields{"type": "write", "key": key, "value": offset})
			}
		}
	case "list_committed_offsets":
		found := map[string]int{}
		for _, key := range request.Keys {
			offset, known := committed[key]
			if shared {
				stored := read("seq-kv", key)
				offset, known = stored.Value, stored.Type == "read_ok"
			}
			if known {
				found[key] = offset
			}
		}
		answer["offsets"] = found
	}
}

func transact(request body, answer fields) {
	writes := [][3]any{}
	for i, step := range request.Txn {
		if step[0] == "r" {
			request.Txn[i][2] = registers[step[1]]
		} else {
			registers[step[1]] = step[2]
			writes = append(writes, step)
		}
	}
	answer["txn"] = request.Txn
	for _, node := range nodes {
		if node != me && request.Type == "txn" && len(writes) > 0 {
			send(node, fields{"type": "replicate", "txn": writes})
		}
	}
}

func handle(src, dest string, request body) {
	lock.Lock()
	defer lock.Unlock()
	answer := fields{"type": request.Type + "_ok", "in_reply_to": request.ID}
	switch workload := os.Args[1]; {
	case request.InReplyTo != 0:
		pending[request.InReplyTo] <- request
		delete(pending, request.InReplyTo)
		return
	case request.Type == "init":
		me, nodes = dest, request.NodeIDs
	case workload == "echo":
		answer["echo"] = request.Echo
	case workload == "unique-ids":
		lastID++
		answer["id"] = fmt.Sprint(me, "-", lastID)
	case workload == "broadcast":
		broadcast(src, request, answer)
	case workload == "g-counter":
		counter(request, answer)
	case workload == "kafka":
		kafka(request, answer)
	default:
		transact(request, answer)
	}
	if request.Type != "replicate" {
		send(src, answer)
	}
}

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var message struct {
			Src, Dest string
			Body      body
		}
		if err := json.Unmarshal(lines.Bytes(), &message); err != nil {
			log.Fatal(err)
		}
		log.Printf("in %s", lines.Bytes())
		go handle(message.Src, message.Dest, message.Body)
	}
}
