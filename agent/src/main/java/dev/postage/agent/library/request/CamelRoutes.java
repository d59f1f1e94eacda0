package dev.postage.agent.library.request;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * The routes of Apache Camel. An exchange that enters a route outside any request becomes one, until its unit of work is done. Otherwise
 * it is part of the current request, such as an HTTP request, a JMS message, or the route that has called it.
 */
final class CamelRoutes implements Framework {

    private static final String ENGINE = "org/apache/camel/impl/engine/";
    private static final List<String> TIMERS = List.of("cron", "quartz", "scheduler", "timer");

    /** Newer releases have renamed this header. */
    private static final List<String> TOPIC_HEADERS = List.of("kafka.TOPIC", "CamelKafkaTopic");

    /** By route. */
    private final Map<Object, Source> sources = new WeakHashMap<>();

    /** Where the exchanges of a route come from, and the name of their row. */
    private record Source(String scheme, String row) {}

    /** The exchange with which a request has begun. Its copies, such as the parts of a split, have units of work too. */
    private static final class Original extends WeakReference<Object> {
        Original(Object exchange) {
            super(exchange);
        }
    }

    @Override
    public String name() {
        return "Camel";
    }

    @Override
    public List<Hook> hooks() {
        return List.of(
                new Processes().required(),
                new Continues(ENGINE + "DefaultReactiveExecutor$Worker", "schedule").required(),
                new Continues("org/apache/camel/processor/errorhandler/RedeliveryErrorHandler$*", "run()V"),
                new Forks().required(),
                new Completes().required());
    }

    /** The route that starts with this processor; null if it only wraps a step. */
    private static Object routeOf(Object processor) {
        for (Object advice : (List<?>) Members.field(processor, "advices")) {
            Object route = Members.hasField(advice, "route") ? Members.field(advice, "route") : null;
            if (Members.hasField(route, "processor") && Members.field(route, "processor") == processor) {
                return route;
            }
        }
        return null;
    }

    private synchronized Source sourceOf(Object route) {
        if (!sources.containsKey(route)) {
            Object endpoint = Members.field(route, "endpoint");
            String uri = (String) Members.call(endpoint, "getEndpointUri");
            String scheme = uri.substring(0, Math.max(0, uri.indexOf(':')));
            sources.put(route, new Source(scheme, scheme.equals("kafka") ? topicsRow(endpoint) : row(route, uri)));
        }
        return sources.get(route);
    }

    private static String topicsRow(Object endpoint) {
        return "Kafka " + Members.field(endpoint, "configuration", "topic");
    }

    /** An id that Camel has generated changes when another route is added. */
    private static String row(Object route, String uri) {
        return "Camel "
                + ((Boolean) Members.call(route, "isCustomId")
                        ? Destinations.stable((String) Members.call(route, "getId"))
                        : Destinations.endpoint(uri));
    }

    /** A record is named by its topic, as for any consumer. A batch may mix topics, so it keeps the name of the subscription. */
    private static void describeRecords(Request request, Object message) {
        if (Members.field(message, "body") instanceof List<?> batch && !batch.isEmpty() && isExchange(batch.get(0))) {
            request.messages(batch.size());
            return;
        }
        for (String header : TOPIC_HEADERS) {
            if (Members.call(message, "getHeader", header) instanceof String topic) {
                request.route("Kafka " + topic, Request.SERVER);
            }
        }
    }

    private static boolean isExchange(Object element) {
        return Members.hasField(element, "in") && Members.hasField(element, "exception");
    }

    /** Camel wraps each route and each of its steps in this processor. */
    private final class Processes extends Hook {
        Processes() {
            super(ENGINE + "CamelInternalProcessor", "process");
        }

        @Override
        public void enter(Call call) {
            Object exchange = call.argument(0);
            Request owner = call.ownerOf(exchange);
            // a pooled exchange still has the owner of its last use
            if (!owner.isFinished()) {
                call.resume(owner);
            } else if (call.current() == Request.NONE) {
                beginIfRoute(call, exchange);
            } else if (call.current() != owner) {
                call.current().own(exchange);
            }
        }

        private void beginIfRoute(Call call, Object exchange) {
            Object route = call.isDirect() ? null : routeOf(call.self());
            if (route != null) {
                Source source = sourceOf(route);
                Request request =
                        call.begin(TIMERS.contains(source.scheme()) ? Request.Kind.JOB : Request.Kind.LISTENER);
                request.own(exchange);
                request.attach(new Original(exchange));
                if (source.scheme().equals("kafka")) {
                    describeRecords(request, Members.field(exchange, "in"));
                }
                request.route(source.row(), Request.SERVER);
            }
        }
    }

    /**
     * After an asynchronous step, the thread that has the answer schedules a task, and runs the rest of the route in that call. If the
     * task does not show its exchange, or the thread is busy with another, the error handler around each later step still does.
     */
    private static final class Continues extends Hook {
        Continues(String owner, String method) {
            super(owner, method);
        }

        @Override
        public void enter(Call call) {
            Object task = call.argument(0) == null ? call.self() : call.argument(0);
            if (Members.hasField(task, "exchange")) {
                Request owner = call.ownerOf(Members.field(task, "exchange"));
                call.resume(owner.isFinished() && call.current() != Request.NONE ? Request.NONE : owner);
            }
        }
    }

    /**
     * A parallel split or multicast acts as an executor, but its task only queues the steps, which a pool's task around it then runs.
     * The agent would take the submission of that outer task for a detail of the first handover, unless a new slice begins here.
     */
    private static final class Forks extends Hook {
        Forks() {
            super("org/apache/camel/processor/MulticastProcessor", "schedule");
        }

        @Override
        public void enter(Call call) {
            Request current = call.current();
            if (current != Request.NONE && (Boolean) Members.field(call.self(), "parallelProcessing")) {
                call.detach();
                call.resume(current);
            }
        }
    }

    private static final class Completes extends Hook {
        Completes() {
            super(ENGINE + "DefaultUnitOfWork", "done");
        }

        @Override
        public void enter(Call call) {
            Object exchange = call.argument(0);
            Request owner = call.ownerOf(exchange);
            if (owner.attachment() instanceof Original original && original.refersTo(exchange)) {
                call.resume(owner);
                if (Members.field(exchange, "exception") != null) {
                    owner.fail();
                }
                owner.finish();
            }
        }
    }
}
