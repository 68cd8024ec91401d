# Right: The remedy must say to copy the present files first. A new volume is empty, so following it loses the data.
# Known: a real standalone 3.9.4 with a new, empty dataLogDir started, and had 0 of its 20 znodes. PostHog/posthog #9797
# says the same of its fix.
services:
  zk:
    image: zookeeper:3.9.3
    volumes: ['./d:/data']
    environment:
      ZOO_AUTOPURGE_PURGEINTERVAL: '1'
