# Images that misread a variable that a Service link sets.
# See `READERS` in src/checks/reliability/service_link_conflict.rs.
type: Reader
rows:
  # <https://github.com/n8n-io/n8n/issues/8650>
  - repositories: [n8nio/n8n, n8n-io/n8n]
    variable: N8N_PORT
    effect: expects a port number there
  # <https://github.com/paperless-ngx/paperless-ngx/issues/264>
  - repositories: [paperless-ngx/paperless-ngx, paperlessngx/paperless-ngx]
    variable: PAPERLESS_PORT
    effect: expects a port number there
  # <https://github.com/yuzutech/kroki/issues/576>
  - repositories: [yuzutech/kroki]
    variable: KROKI_PORT
    effect: expects a port number there
  # <https://github.com/lmenezes/cerebro/issues/441>
  - repositories: [lmenezes/cerebro]
    variable: CEREBRO_PORT
    effect: expects a port number there
  # <https://github.com/pact-foundation/pact-broker-docker/issues/14>
  - repositories: [pactfoundation/pact-broker]
    variable: PACT_BROKER_PORT
    effect: expects a port number there
  # <https://github.com/confluentinc/cp-docker-images/issues/286>
  - repositories: [confluentinc/cp-kafka-rest]
    variable: KAFKA_REST_PORT
    effect: refuses to start with it
  # `configure` of <https://github.com/confluentinc/kafka-images>
  - repositories: [confluentinc/cp-kafka]
    variable: KAFKA_PORT
    effect: refuses to start with it
  # `configure` of <https://github.com/confluentinc/schema-registry-images>
  - repositories: [confluentinc/cp-schema-registry]
    variable: SCHEMA_REGISTRY_PORT
    effect: refuses to start with it
  # <https://github.com/distribution/distribution-library-image/issues/138>
  - repositories: [registry, distribution/distribution]
    variable: REGISTRY_AUTH_PORT
    effect: misreads it
