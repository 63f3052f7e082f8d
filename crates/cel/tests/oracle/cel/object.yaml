apiVersion: example.com/v1
kind: Thing
metadata: {name: thing}
spec:
  text: some
  count: 4
  share: 0.5
  whole: 2
  isOn: true
  either: 5
  other: 25%
  when: 2025-01-02T15:04:05Z
  day: "2025-01-02"
  pause: 1h30m
  bytes: aGVsbG8=
  names: [b, a]
  sames: [a, b]
  plain: [3, 1, 2]
  parts: [{name: one}, {name: two, size: 2}]
  swapped: [{name: two, size: 2}, {name: one, size: 7}]
  labels: {app: web, a-b: c}
  limits: {cpu: 500m, memory: 4}
  maybe: null
  free: {anything: 1}
  namespace: here
  a-b: dash
  c.d: dot
  e/f: slash
  __g: under
  $h: dollar
  single_line: line
  embedded: {apiVersion: v1, kind: Pod, metadata: {name: pod}, spec: {}}
