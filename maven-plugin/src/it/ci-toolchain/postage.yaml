schema: 2
messages: 10
scenarios:
  - name: row
    main: shop.Main
    arguments: ["{n}"]
    delivery: shop.Main#row
    limits: [objects<=1]
