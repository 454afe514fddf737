# Names at endoflife.date that are also ordinary words, places, or the names of other programs. The list is model-labelled.
# `policy import-dates` and `make dates` write them as `ordinary_names`, which count only after a word of the vendor.
[
  airflow, argo, backdrop, bamboo, beats, blender, bootstrap, boundary, bun, cachet, caddy, cake, calico, camel, cockroach, coder,
  composer, concrete, consul, contour, craft, discourse, electron, elixir, ember, envoy, express, flux, foreman, gatekeeper, gerrit,
  gleam, go, gorilla, graalvm, grails, greenlight, groovy, grunt, guzzle, harbor, heartbeat, hibernate, hop, horizon, ionic, ios, jaeger,
  jetty, julia, kirby, kong, kuma, lam, lineage, linux, loki, longhorn, looker, mac, mandrel, mastodon, maven, neos, nest, nexus,
  nix, nomad, office, packer, pdm, phoenix, photon, pigeonhole, prism, protractor, pulsar, quasar, react, renovate, robo, roro, rust,
  salt, satellite, sonar, spark, spring, struts, svelte, tails, teleport, tofu, twig, unity, vault, wagtail, xdr, xray, yarn,
]
