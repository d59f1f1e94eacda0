# Cost limits per message. 'postage check' measures the scenarios and fails if a limit is broken.
schema: 2
classPath: [classes]
messages: 1000  # each scenario runs with 1, 1000 and 2000, in whole passes

scenarios:
  - name: till
    replay: day.txt
    delivery: Till#add  # one call handles one message
