# Names at endoflife.date that are also ordinary words, places, or the names of other programs. The list is model-labelled.
# `policy import-dates` writes them as `ordinary_names`, which count only after a word of the vendor.
[
  argo, backdrop, bamboo, beats, blender, bootstrap, boundary, bun, cachet, caddy, cake, calico, camel, coder, composer, concrete,
  consul, contour, craft, discourse, electron, ember, envoy, express, flux, foreman, gatekeeper, go, greenlight, grunt,
  harbor, heartbeat, hibernate, hop, horizon, jaeger, jetty, julia, kirby, kong, kuma, lam, lineage, linux, loki, longhorn, mac,
  mandrel, mastodon, maven, neos, nexus, nix, nomad, office, packer, pdm, phoenix, photon, pigeonhole, prism, protractor, pulsar,
  quasar, robo, rust, salt, satellite, sonar, spark, spring, tails, teleport, tofu, twig, unity, vault, wagtail, xdr, yarn,
]
