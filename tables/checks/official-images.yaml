# Docker Hub's official images.
# See `OFFICIAL` in src/checks/images/official.rs.
rows: [adminer, aerospike, almalinux, alpine, alt, amazoncorretto, amazonlinux, api-firewall, arangodb, archlinux, azul-zulu,
  backdrop, bash, bonita, buildpack-deps, busybox, caddy, cassandra, centos, chronograf, cirros, clearlinux, clefos, clickhouse,
  clojure, composer, consul, convertigo, couchbase, couchdb, crate, dart, debian, docker, drupal, eclipse-mosquitto,
  eclipse-temurin, eggdrop, elasticsearch, elixir, emqx, erlang, espocrm, fedora, flink, fluentd, friendica, gazebo, gcc,
  geonetwork, ghost, golang, gradle, groovy, haproxy, haskell, haxe, hello-world, hitch, httpd, hylang, ibm-semeru-runtimes,
  ibmjava, influxdb, irssi, jenkins, jetty, joomla, jruby, julia, kapacitor, kibana, kong, krakend, lightstreamer, liquibase,
  logstash, mageia, mariadb, matomo, maven, mediawiki, memcached, mongo, mongo-express, monica, mysql, nats, neo4j, neurodebian,
  nextcloud, nginx, nim, node, notary, odoo, open-liberty, openjdk, oraclelinux, orientdb, percona, perl, photon, php,
  php-zendserver, phpmyadmin, plone, postfixadmin, postgres, pypy, python, r-base, rabbitmq, rakudo-star, redis, redmine,
  registry, rethinkdb, rocket.chat, rockylinux, ros, ruby, rust, sapmachine, satosa, silverpeas, solr, sonarqube, spark, spiped,
  storm, swift, swipl, teamspeak, telegraf, tomcat, tomee, traefik, ubuntu, unit, varnish, vault, websphere-liberty, wordpress,
  xwiki, yourls, znc, zookeeper]
