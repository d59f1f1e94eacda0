package dev.postage.maven;

import dev.postage.plugin.PostageException;
import dev.postage.plugin.ScenarioCommands;
import javax.inject.Inject;
import org.apache.maven.plugins.annotations.Execute;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.toolchain.ToolchainManager;

/** Measures the scenarios of {@code postage.yaml} and records the growth that fails {@code check} as intended. */
@Mojo(name = "accept", requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
@Execute(phase = LifecyclePhase.PACKAGE)
public final class AcceptMojo extends ScenarioMojo {
    /** Called by Maven. */
    @Inject
    public AcceptMojo(ToolchainManager toolchains) {
        super(toolchains);
    }

    @Override
    void run(ScenarioCommands scenarios) throws PostageException {
        scenarios.accept();
    }
}
