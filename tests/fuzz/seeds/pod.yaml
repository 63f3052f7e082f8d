apiVersion: v1
kind: Pod
metadata:
  name: web   # the name
  labels: {app: web, "tier": 'front'}
spec:
  containers:
  - name: app
    image: "registry.example/app:1.4.2"
    args: ["--port", 8080,
      yes]
    command:
      - sh
      - -c
      - |
        echo one
        echo two
      - >-
        folded
        text
