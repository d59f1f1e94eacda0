package dev.postage.report.launch;

import dev.postage.report.launch.process.LinuxProcess;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a start script has running when its service is ready.
 *
 * @param script as the user wrote it
 */
record ScriptProcesses(String script, List<ProcessHandle> all) {

    /**
     * The only JVM, or else the one that listens: a launcher may stay alive beside it.
     *
     * @param ports the ports that the load may use
     * @throws LaunchException unless there is exactly one such JVM
     */
    LinuxProcess service(Set<Integer> ports) throws LaunchException {
        List<LinuxProcess> jvms =
                all.stream().map(LinuxProcess::new).filter(LinuxProcess::isJava).toList();
        if (jvms.isEmpty()) {
            throw new LaunchException("the service is ready, but no JVM is among the processes of " + script
                    + ". If it has started one elsewhere, stop that. " + StartScript.FOREGROUND);
        }
        List<LinuxProcess> listening =
                jvms.stream().filter(jvm -> !portsOf(jvm).isEmpty()).toList();
        List<LinuxProcess> addressed = listening.stream()
                .filter(jvm -> !Collections.disjoint(portsOf(jvm), ports))
                .toList();
        for (List<LinuxProcess> candidates : List.of(jvms, addressed, listening)) {
            if (candidates.size() == 1) {
                return candidates.getFirst();
            }
        }
        throw new LaunchException(script + " has " + jvms.size() + " JVMs running, and Postage cannot tell which is the"
                + " service. Name its port with --ready ('ready' in postage.yaml), or " + StartScript.INSTEAD);
    }

    /** A sentence about a server, such as a database, that the script has started beside the service. */
    Optional<String> warningBesides(LinuxProcess service) {
        List<ProcessHandle> own = service.handle().descendants().toList();
        return all.stream()
                .filter(process -> !process.equals(service.handle()) && !own.contains(process))
                .flatMap(process -> portsOf(new LinuxProcess(process)).stream())
                .min(Integer::compare)
                .map(port -> script + " also starts a process that listens on port " + port
                        + ", which will not run during the measurement. If the service needs it, start it yourself");
    }

    private static Set<Integer> portsOf(LinuxProcess process) {
        try {
            return process.ports();
        } catch (IOException _) {
            return Set.of();
        }
    }
}
