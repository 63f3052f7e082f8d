summary: Probe runs a program that the image no longer has
severity: error
default: on
since: 0.1.0
concern: function
docs: |
  A probe whose program does not exist always fails. The pod never becomes ready, or it is restarted again and again.
  This usually happens when an image is upgraded and the probe is not.

  Only the official images are checked:

  - `mariadb`: since version 11, the image has `mariadb-admin` and `mariadb` instead of `mysqladmin` and `mysql`.
  - `mongo`: since version 6, the image has `mongosh` instead of `mongo`.
links:
  - https://mariadb.com/kb/en/mariadb-admin/
  - https://www.mongodb.com/docs/manual/release-notes/6.0-compatibility/
target: container
message: probe of container `{name}` runs a program that the image does not have
help: use the new name of the program
cases:
  mariadb:
    when:
      self: { required: [image], properties: { image: { type: string, pattern: '^(docker\.io/)?(library/)?mariadb($|:(latest|lts|1[1-9]|[2-9][0-9]))' } } }
    message: probe of container `{name}` runs `mysqladmin` or `mysql`, which MariaDB 11 removed
    help: run `mariadb-admin` or `mariadb`
    assert:
      properties:
        livenessProbe: &mariadb
          properties:
            exec:
              properties:
                command:
                  if: { not: { contains: { type: string, pattern: 'mariadb-admin|^mariadb( |$)|healthcheck' } } }
                  then: { items: { not: { type: string, pattern: '(^|bin/|[;&|] *|exec )mysql(admin)?( |$)' } } }
        readinessProbe: *mariadb
        startupProbe: *mariadb
  mongo:
    when:
      self: { required: [image], properties: { image: { type: string, pattern: '^(docker\.io/)?(library/)?mongo($|:(latest|[6-9]|[1-9][0-9]))' } } }
    message: probe of container `{name}` runs `mongo`, which MongoDB 6 removed
    help: run `mongosh`
    assert:
      properties:
        livenessProbe: &mongo
          properties:
            exec:
              properties:
                command:
                  if: { not: { contains: { type: string, pattern: 'mongosh' } } }
                  then: { items: { not: { type: string, pattern: '(^|bin/|[;&|] *|exec )mongo( |$)' } } }
        readinessProbe: *mongo
        startupProbe: *mongo

examples:
  bad:
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: db}
      spec:
        containers:
          - name: db
            image: mariadb:11.8.3
            livenessProbe:
              exec:
                command: [mysqladmin, ping]
      #                   ^^^^^^^^^^ probe of container `db` runs `mysqladmin` or `mysql`, which MariaDB 11 removed
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: db}
      spec:
        containers:
          - name: db
            image: mongo:8.0
            livenessProbe:
              exec:
                command: [sh, -c, mongo --eval 1]
      #                           ^^^^^^^^^^^^^^ probe of container `db` runs `mongo`, which MongoDB 6 removed
  good:
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: db}
      spec:
        containers:
          - name: db
            image: mariadb:10.11
            livenessProbe:
              exec:
                command: [mysqladmin, ping]
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: db}
      spec:
        containers:
          - name: db
            image: mongo:8.0
            livenessProbe:
              exec:
                command: [mongosh, --host, mongo]
