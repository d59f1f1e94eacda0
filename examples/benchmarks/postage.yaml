schema: 2
scenarios:
  - main: org.openjdk.jmh.Main  # every benchmark on the test class path
    cases:
      "*#parse*": [objects<=3]
