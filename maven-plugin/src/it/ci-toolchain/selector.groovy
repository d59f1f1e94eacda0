return System.getenv('JAVA25_HOME') != null || System.getenv('CI') == 'true'
