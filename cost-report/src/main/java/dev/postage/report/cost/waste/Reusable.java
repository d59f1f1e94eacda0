package dev.postage.report.cost.waste;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.SourceNames;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A kind of object that is expensive to build and meant to be kept. Methods are patterns for {@code Class#method},
 * without packages, so that they also match relocated and renamed libraries.
 *
 * @param callee the methods that build it
 * @param problem what such a call does
 * @param part the method that does the building, if the call also does useful work or may build nothing
 * @param firstUse the methods that finish building it when it is first used, often in another line
 */
record Reusable(Pattern callee, String problem, String remedy, Optional<Pattern> part, Optional<Pattern> firstUse) {
    private static final String SHARE = "Keep one in a field, and share it.";
    private static final String PER_THREAD = "Keep one for each thread; it is not thread-safe.";

    static final List<Reusable> ALL = List.of(
            of(
                            "String#(matches|replaceAll|replaceFirst|split)|Pattern#(compile|matches)|Regex#<init>",
                            "compiles a regular expression",
                            "If the expression is always the same, keep a Pattern.")
                    .onlyIn("Pattern#<init>"),
            of(
                            "(Object|Json|Xml|YAML|Csv|CBOR)Mapper(#<init>|#copy|\\$Builder#build)"
                                    + "|MapperBuilder#build|ExtensionsKt#jacksonObjectMapper|Jackson2ObjectMapperBuilder#build",
                            "builds an ObjectMapper",
                            SHARE)
                    .finishedIn("DeserializerCache#_createAndCacheValueDeserializer"
                            + "|Serializ\\w+#_createAndCacheUntypedSerializer"),
            of("Gson#<init>|GsonBuilder#create", "builds a Gson", SHARE)
                    .finishedIn("ReflectiveTypeAdapterFactory#create"),
            of("(ModelMapper|XStream)#<init>|Moshi\\$Builder#build|JsonbBuilder#create", "builds a mapper", SHARE),
            of("JAXBContext#newInstance", "builds a JAXBContext", SHARE),
            of(
                    "DateTimeFormatter#ofPattern|DateTimeFormatterBuilder#toFormatter",
                    "builds a DateTimeFormatter",
                    "If its pattern is always the same, keep it in a constant."),
            of(
                    "SimpleDateFormat#<init>|DateFormat#get\\w*Instance",
                    "builds a DateFormat",
                    "Keep a DateTimeFormatter in a constant instead."),
            of("DecimalFormat#<init>|(Number|Decimal)Format#get\\w*Instance", "builds a NumberFormat", PER_THREAD),
            of("MessageFormat#<init>", "builds a MessageFormat", PER_THREAD),
            of(
                    "(DocumentBuilder|SAXParser|Transformer|XPath|Schema|Datatype|XMLInput"
                            + "|XMLOutput)Factory#new\\w*(Instance|Factory)",
                    "builds an XML factory",
                    "Keep one, at least for each thread."),
            of("\\w+Factory#new(DocumentBuilder|SAXParser)|Yaml#<init>", "builds a parser", PER_THREAD),
            of("Kryo#<init>", "builds a Kryo", PER_THREAD),
            of("SchemaFactory#newSchema", "compiles a schema", "If it is always the same, keep the Schema."),
            of(
                    "JsonFactory#<init>|Validation#buildDefaultValidatorFactory|Persistence#createEntityManagerFactory",
                    "builds a factory",
                    SHARE),
            of(
                    "HttpClient#newHttpClient|(OkHttp|Http|Web|Rest)Client\\$?Builder#build|(Web"
                            + "|Rest)Client#create|HttpClients#create\\w+|ClientBuilder#newClient"
                            + "|(OkHttpClient|RestTemplate)#<init>",
                    "builds an HTTP client",
                    SHARE),
            of(
                    "(KafkaProducer|JedisPool|HikariDataSource)#<init>|(MongoClients|RedisClient)#create",
                    "builds a client with its own connections",
                    SHARE),
            of("DriverManager#getConnection", "opens a database connection", "Take it from a connection pool."),
            of(
                            "Executors#new(\\w+Pool|SingleThread\\w+)|(\\w*ThreadPoolExecutor|ForkJoinPool)#<init>",
                            "builds a thread pool",
                            SHARE)
                    .finishedIn("ThreadPoolExecutor#addWorker|ForkJoinPool#createWorker"));

    private static Reusable of(String callee, String problem, String remedy) {
        return new Reusable(Pattern.compile(callee), problem, remedy, Optional.empty(), Optional.empty());
    }

    private Reusable onlyIn(String method) {
        return new Reusable(callee, problem, remedy, Optional.of(Pattern.compile(method)), firstUse);
    }

    private Reusable finishedIn(String methods) {
        return new Reusable(callee, problem, remedy, part, Optional.of(Pattern.compile(methods)));
    }

    /** The calls that build one. They share the cost of the first uses in proportion to how often they run. */
    Stream<Occurrence> builtBy(List<OwnCall> all) {
        List<OwnCall> builders = all.stream().filter(call -> call.calls(callee)).toList();
        long built = builders.stream().mapToLong(OwnCall::runs).sum();
        Counts later = firstUse.filter(any -> built > 0)
                .map(methods -> costIn(methods, all))
                .orElse(Counts.ZERO);
        return builders.stream().map(call -> {
            Counts cost = part.map(method -> costIn(method, List.of(call))).orElseGet(call::cost);
            Counts share = later.map(value -> Math.round((double) value * call.runs() / built));
            return new Occurrence(
                    call.place(), problem, remedy, cost.equals(Counts.ZERO) ? 0 : call.runs(), cost.plus(share));
        });
    }

    private static Counts costIn(Pattern methods, List<OwnCall> calls) {
        return calls.stream()
                .flatMap(call -> call
                        .outermost(frame -> methods.matcher(SourceNames.withoutPackage(
                                        frame.method().qualifiedName()))
                                .matches())
                        .stream())
                .map(OwnCall.Frame::inclusive)
                .reduce(Counts.ZERO, Counts::plus);
    }
}
