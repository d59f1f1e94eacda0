def text = { String name -> new File(basedir, name).getText('UTF-8') }
def till = new File(basedir, "till/Ann's target, too/postage")

assert text('save.log').contains('Skipped, because this build saves the baseline')
assert text('shop/baselines/main.tests').contains('shop.ShopIT.opens')
assert !text('shop/baselines/main.tests').contains('org.jacoco.agent')
assert new File(basedir, 'shop/target/jacoco.exec').length() > 0

// the counts of the first build are gone, and the test that did not run keeps its entry
assert !text('subset.log').contains('TillTest')
assert text('till/baselines/main.tests').contains('shop.TillTest.adds')
assert text('till/baselines/main.tests').contains('shop.EmptyTest.idles')
assert text('till/baselines/main.tests').contains('shop.Unused')

assert text('check.log').contains('A test costs more than its limit')
assert text('check.log').contains("To save the baseline again, run 'mvn verify postage:save-test-baseline'.")
assert text('till/baselines/main.tests').contains('gate strict')
assert text('check.log') =~ /instructions .* 2,000 more/
assert text('check.log') =~ /till \.+ FAILURE/
assert text('check.log') =~ /shop \.+ SUCCESS/
assert text('target/postage/report.html').contains('TillTest')
assert text('target/postage/report.html').contains('ShopIT')
assert ['save.log', 'subset.log', 'check.log'].every { !text(it).contains('postage agent, note') }
assert new File(till, 'class-cache').list().size() == 1

assert text('unforked.log').contains("Tests ran without Postage's agent. maven-surefire-plugin runs the tests in Maven's own JVM")
assert text('skipped.log').contains('Nothing to do: no tests ran in this module')
