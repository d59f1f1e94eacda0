schema: 2
messages: 100
scenarios:
  - name: cinema
    jar: target/cinema.jar
    arguments: ["--server.port={port}"]
    # curl sends one request for each number in the range
    load: >-
      curl -fsS -H 'Content-Type: application/json' -d '{"film":1,"seats":["A1","A2","B1"]}'
      'http://127.0.0.1:{port}/bookings?request=[1-{n}]'
    endpoints:
      "POST /bookings": ["sql.statements<=2", "http.calls<=0"]
