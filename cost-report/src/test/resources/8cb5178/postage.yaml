schema: 2
classPath: [classes]
messages: 50
scenarios:
  - name: sizes
    main: Shop
    arguments: ["{n}", "{size}"]
    delivery: Shop#order
    sizes: [10, 20, 40, 80]
    predict: 1000
    limits: [instructions<=linear]
  - name: service
    main: Shop
    arguments: [serve, "{port}"]
    ready: "{port}"
    load: curl -fsS --noproxy '*' 'http://127.0.0.1:{port}/orders?[1-{n}]'
    limits: [retained.objects<=0.5]
    endpoints:
      GET /orders: [sql.statements<=0, http.calls<=0]
