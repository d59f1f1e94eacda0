schema: 1
messages: 1000
classPath: [classes]
scenarios:
  - name: order
    main: Shop
    arguments: ["{n}"]
    delivery: "Shop#order"
    limits: ["blocks<=160"]
