summary: Heap size does not fit in the memory limit
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  A process needs memory beyond its heap for threads, code, buffers and garbage collection. If the heap fills the limit,
  the kernel kills the container without a heap dump or log message.

  Set the heap to 50–75% of the limit. For Java, use `-XX:MaxRAMPercentage=75`.

  The rule reads Java's `-Xmx`, Node.js's `--max-old-space-size`, and the buffer sizes of PostgreSQL, MySQL, Redis and
  memcached, including those in a mounted configuration file.
  It also reads `GOMEMLIMIT`, which can equal the limit. If a flag repeats, the last value applies.

  - `tight` (warning): the heap exceeds 85%, or 75% for Elasticsearch and Kafka, which rely on the page cache.
  - `inverted`: Java does not start if its initial heap exceeds the maximum.
links:
  - https://www.elastic.co/docs/deploy-manage/deploy/self-managed/important-settings-configuration
  - https://docs.oracle.com/en/java/javase/21/docs/specs/man/java.html
  - https://nodejs.org/api/cli.html#--max-old-space-sizesize-in-mib
  - https://go.dev/doc/gc-guide#Memory_limit

target: container
help: |
  raise the limit, or lower the heap to 75% of it:
  env:
    - name: JAVA_TOOL_OPTIONS
      value: -XX:MaxRAMPercentage=75
cases:
  over: {}
  tight: { severity: warning }
  inverted: {}

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: search }
      spec:
        containers:
          - name: search
            image: docker.elastic.co/elasticsearch/elasticsearch:9.1.2
            env:
              - name: ES_JAVA_OPTS
                value: -Xms2g -Xmx2g
                #             ^^^^^^ `-Xmx2g` does not fit in the `2Gi` limit of container `search`
            resources: { limits: { memory: 2Gi } }
            #                              --- memory limit set here
          - name: kafka
            image: apache/kafka:4.0.0
            env: [{ name: KAFKA_HEAP_OPTS, value: -Xmx800m }]
            #                                     ^^^^^^^^ warning: `-Xmx800m` is too close to the `1Gi` limit of container `kafka`
            resources: { limits: { memory: 1Gi } }
            #                              --- memory limit set here
          - name: shop
            image: registry.example/shop:1.0.0
            command: [java, -Xms1g, -Xmx512m, -jar, shop.jar]
            #               ^^^^^^ container `shop` cannot start: initial heap `-Xms1g` exceeds maximum `-Xmx512m`
            #                       -------- maximum heap set here
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            containers:
              - name: node
                image: registry.example/node:1.0.0
                env: [{ name: NODE_OPTIONS, value: "--enable-source-maps --max-old-space-size=512" }]
                #                                                        ^^^^^^^^^^^^^^^^^^^^^^^^ `--max-old-space-size=512` does not fit in the `512M` limit of container `node`
                resources: { limits: { memory: 512M } }
                #                              ---- memory limit set here
              - name: go
                image: registry.example/go:1.0.0
                env: [{ name: GOMEMLIMIT, value: 300MiB }]
                #                                ^^^^^^ `300MiB` does not fit in the `256Mi` limit of container `go`
                resources: { limits: { memory: 256Mi } }
                #                              ----- memory limit set here
              - name: db
                image: postgres:17
                args: [-c, shared_buffers=2GB]
                #          ^^^^^^^^^^^^^^^^^^ `shared_buffers=2GB` does not fit in the `1Gi` limit of container `db`
                resources: { limits: { memory: 1Gi } }
                #                              --- memory limit set here
              - name: cache
                image: redis:8.0
                args: [--maxmemory, 1gb]
                #                   ^^^ `1gb` does not fit in the `1Gi` limit of container `cache`
                resources: { limits: { memory: 1Gi } }
                #                              --- memory limit set here
              - name: java
                image: registry.example/java:1.0.0
                args: ["-XX:MaxRAMPercentage=95.0"]
                #       ^^^^^^^^^^^^^^^^^^^^^^^^^ warning: `-XX:MaxRAMPercentage=95.0` is too close to the `1Gi` limit of container `java`
                resources: { limits: { memory: 1Gi } }
                #                              --- memory limit set here
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: stores }
      spec:
        volumes: [{ name: config, configMap: { name: stores } }]
        containers:
          - name: cache
            image: valkey/valkey:8.1.3
            args: [/config/cache.conf]
            volumeMounts: [{ name: config, mountPath: /config }]
            resources: { limits: { memory: 1Gi } }
            #                              --- memory limit set here
          - name: db
            image: mariadb:11.8.3
            volumeMounts: [{ name: config, mountPath: /etc/mysql/conf.d/memory.cnf, subPath: db }]
            resources: { limits: { memory: 2Gi } }
            #                              --- memory limit set here
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: stores }
      data:
        cache.conf: maxmemory 1gb
        #           ^^^^^^^^^^^^^ `maxmemory 1gb` does not fit in the `1Gi` limit of container `cache`
        db: "[mysqld]\ninnodb_buffer_pool_size = 4G\n"
        #              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ `innodb_buffer_pool_size = 4G` does not fit in the `2Gi` limit of container `db`
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: search }
      spec:
        containers:
          - name: search
            image: docker.elastic.co/elasticsearch/elasticsearch:9.1.2
            env: [{ name: ES_JAVA_OPTS, value: -Xms2g -Xmx2g }]
            resources: { limits: { memory: 4Gi } }
          - name: last-flag-counts
            image: registry.example/shop:1.0.0
            env: [{ name: JAVA_OPTS, value: -Xmx4g -Xmx512m }]
            resources: { limits: { memory: 1Gi } }
    - |
      # No limit, an unknown size, and `GOMEMLIMIT` equal to the limit.
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: no-limit
            image: registry.example/shop:1.0.0
            args: [-Xmx4g]
          - name: unknown
            image: registry.example/shop:1.0.0
            env: [{ name: JAVA_OPTS, value: '-Xmx${HEAP}' }, { name: NODE_OPTIONS, value: '--max-old-space-size={{ .size }}' }]
            resources: { limits: { memory: 1Gi } }
          - name: go
            image: registry.example/go:1.0.0
            env: [{ name: GOMEMLIMIT, value: 256MiB }]
            resources: { limits: { memory: 256Mi } }
          - name: off
            image: registry.example/go:1.0.0
            env: [{ name: GOMEMLIMIT, value: 'off' }]
            resources: { limits: { memory: 256Mi } }
          - name: pages
            image: postgres:17
            args: [-c, shared_buffers=16384]
            resources: { limits: { memory: 1Gi } }
          - name: another-program
            image: registry.example/tool:1.0.0
            args: [-m, "4096"]
            resources: { limits: { memory: 1Gi } }
    - |
      # An argument overrides the first file, and the second is not read.
      apiVersion: v1
      kind: Pod
      metadata: { name: stores }
      spec:
        volumes: [{ name: config, configMap: { name: stores } }]
        containers:
          - name: cache
            image: valkey/valkey:8.1.3
            args: [/config/cache.conf, --maxmemory, 512mb]
            volumeMounts: [{ name: config, mountPath: /config }]
            resources: { limits: { memory: 1Gi } }
          - name: db
            image: mariadb:11.8.3
            volumeMounts: [{ name: config, mountPath: /samples/memory.cnf, subPath: db }]
            resources: { limits: { memory: 2Gi } }
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: stores }
      data:
        cache.conf: maxmemory 1gb
        db: innodb_buffer_pool_size = 4G
