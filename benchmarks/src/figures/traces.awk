# Prints traces as the OpenTelemetry collector writes them: 100 times a second, web calls api, which queries a database twice.
#
#   awk -v spans=1000000 -f traces.awk

function attribute(key, value) {
  return "{\"key\":\"" key "\",\"value\":{\"stringValue\":\"" value "\"}}"
}

# Times are microseconds since the start of the trace.
function span(id, parent, kind, from, to, detail) {
  return sprintf("{\"traceId\":\"%032x\",\"spanId\":\"%016x\",\"parentSpanId\":\"%016x\",\"name\":\"operation %d\",\"kind\":%d," \
    "\"startTimeUnixNano\":\"%.0f000\",\"endTimeUnixNano\":\"%.0f000\",\"attributes\":[%s],\"status\":{}}",
    trace, id, parent, id, kind, now + from, now + to, detail)
}

function resource(service, instances, list) {
  return "{\"resource\":{\"attributes\":[" attribute("service.name", service) "," attribute("k8s.pod.name", service "-" trace % instances) \
    "]},\"scopeSpans\":[{\"spans\":[" list "]}]}"
}

function exponential(mean) {
  return -mean * log(1 - 0.999999 * rand())
}

BEGIN {
  srand(1)
  now = 1.7e15
  http = attribute("http.request.method", "GET") "," attribute("url.path", "/orders")
  sql = attribute("db.system", "postgresql") "," attribute("db.statement", "SELECT * FROM orders WHERE id = ?")
  for (trace = 1; trace <= spans / 5; trace++) {
    now += exponential(10000)
    sent = exponential(3000)
    first = sent + 250 + exponential(8000)
    second = first + exponential(2000)
    done = second + exponential(2000)
    print "{\"resourceSpans\":[" \
      resource("api", 4, span(4, 3, 3, first, second, sql) "," span(5, 3, 3, second, done, sql) "," span(3, 2, 2, sent + 250, done, http)) "," \
      resource("web", 2, span(2, 1, 3, sent, done + 250, http) "," span(1, 0, 2, 0, done + 300, http)) "]}"
  }
}
