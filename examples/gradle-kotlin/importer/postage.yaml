schema: 2
scenarios:
  - name: row
    main: com.acme.importer.MainKt
    arguments: ["{n}"]
    delivery: com.acme.importer.MainKt#row
    limits: ["objects<=1"]
