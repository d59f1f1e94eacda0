def text = { String name -> new File(basedir, name).getText('UTF-8') }

assert text('save.log').contains("Saved baseline 'main'")
assert new File(basedir, 'shop/baselines/main.txt').isFile()
assert text('missing.log').contains('missing.yaml, which does not exist')

assert text('pass.log') =~ /row +[\d.]+ +1\.0 +32\.0 .* pass/
assert text('fail.log') =~ /objects +(1\.0 +)?2\.0 /
assert text('fail.log') =~ /bytes +(32\.0 +)?112\.0 /
assert text('fail.log').contains('Till.add(Till.java:8) allocates byte[]: ')
assert text('fail.log').contains('bytes<=40')
assert text('fail.log').contains('objects<=1')
assert text('fail.log').contains('A message costs more than its limit')
assert text('target/postage/report.html').contains('112.0')
// one entry for each of the three measurements: save, pass and fail
def summary = text('shop/summary.md').readLines()
assert summary.count { it =~ /<sub>Postage, / } == 3

assert text('shop/target/postage/row.html').contains('"shop.Till"')
assert text('unknown.log').contains("No project in this build has a scenario named 'column'. Available scenarios: row (in shop).")
