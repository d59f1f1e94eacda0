assert new File(basedir, 'build.log').text =~ /row +[\d.]+ +1\.0 +32\.0 /
assert new File(basedir, 'target/postage/scenarios.json').text =~ /"25[.+]/
