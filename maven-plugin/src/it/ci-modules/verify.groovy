def text = { String name -> new File(basedir, name).getText('UTF-8') }

assert text('save.log').contains("Saved baseline 'main'")
assert new File(basedir, 'shop/baselines/main.txt').isFile()
assert text('missing.log').contains('missing.yaml, which does not exist')

assert text('pass.log') =~ /row +[\d.]+ +1\.0 +32\.0 .* pass/

// a quiet Maven 4 leaves standard output on the console, and out of its own log file
def failure = text('fail.log') + text('build.log')
assert failure =~ /objects +(1\.0 +)?2\.0 /
assert failure =~ /bytes +(32\.0 +)?112\.0 /
assert failure.contains('Till.add(Till.java:8) allocates byte[]: ')
assert failure.contains('bytes<=40')
assert failure.contains('objects<=1')
assert failure.contains('A message costs more than its limit')
assert text('target/postage/report.html').contains('112.0')
// one entry for each of the five measurements: save, pass, fail, accept and the check after that
def summary = text('shop/summary.md').readLines()
assert summary.count { it =~ /<sub>Postage, / } == 5

assert text('shop/target/postage/row.html').contains('"shop.Till"')
assert text('unknown.log').contains("No project in this build has a scenario named 'column'. Available scenarios: row (in shop).")

assert text('accept.log').contains('Postage-Accept: shop.Till#add up to 1 more objects')
