package dev.postage.report.measure.runner;

import dev.postage.report.launch.AgentOptions;
import dev.postage.report.launch.ChildJvm;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.HugePages;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.JvmCommands;
import dev.postage.report.launch.Mode;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.process.Command;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.Golden;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AgentArgumentsTest {
    @Test
    void commandLineIsTheSameOnEveryMachine() throws Exception {
        ScenarioPlan plan = new ScenarioPlan(
                "raw",
                new Program(List.of("-cp", "app.jar", "app.Main", "{n}"), Path.of("/project")),
                List.of("app.Main#handle", "@app.Listener"),
                List.of("app.generated.*"),
                ThreadFilter.standard());
        AgentOptions agent = new AgentOptions(Path.of("/agent.jar"), false, true);
        ChildJvm jvm = new ChildJvm(
                new JavaHome(Path.of("/jdk"), 17),
                Mode.XINT,
                agent,
                new HugePages(false),
                Map.of("PATH", "/bin", "HOME", "/home", "JAVA_TOOL_OPTIONS", "-ea", "LC_ALL", "tr_TR"));
        Program program = plan.program().filled(Map.of("{n}", "1000"));
        PatchedJdk jdk = new PatchedJdk(Path.of("/base"), Clock.REAL);
        AgentFiles files = new AgentFiles(Path.of("/out"), Path.of("/contacts"), Path.of("/woven"));
        String flag = new AgentArguments(agent, plan, files, jdk).flag(1_000, true, List.of());
        Command command = JvmCommands.measured(jvm, plan, program, jdk.options(program), flag);
        List<String> lines = new ArrayList<>(command.words());
        command.environment().forEach((name, value) -> lines.add(name + "=" + value));
        Golden.matches("launch/command-line.txt", String.join("\n", lines) + "\n");
    }
}
