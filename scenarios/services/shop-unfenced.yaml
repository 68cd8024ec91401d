# reports/manual/services.md has the command that runs this file.
description: The holder of a lock pauses until its session has expired, and then writes to the database.
ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients:
  db: { java: org.h2.tools.Server, args: [-tcp, -tcpAllowOthers, -ifNotExists], folder: own }
  shop:
    count: 3
    java: shop.Shop
    session: 6s
    folder: own
    properties: { shop.zookeeper: '{connectString}', shop.fencing: 'false' }
  customers: { java: shop.Shop$Customers, start: 3s, args: [shop-1, shop-2, shop-3] }
timeline:
  - { at: 10s, pause: any holder, for: 12s }
duration: 120s
