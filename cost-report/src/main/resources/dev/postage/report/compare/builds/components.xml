<?xml version="1.0" encoding="UTF-8"?>
<component-set>
  <components>
    <component>
      <role>org.apache.maven.AbstractMavenLifecycleParticipant</role>
      <role-hint>postage</role-hint>
      <implementation>dev.postage.report.compare.extension.BuildPlanner</implementation>
    </component>
    <component>
      <role>org.apache.maven.execution.MojoExecutionListener</role>
      <role-hint>postage</role-hint>
      <implementation>dev.postage.report.compare.extension.TestConfigurer</implementation>
    </component>
  </components>
</component-set>
