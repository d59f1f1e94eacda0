package dev.postage.calibration.workload.heldout;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.postage.calibration.workload.Order;
import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.expression.Expression;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.expression.spel.support.StandardEvaluationContext;
import org.springframework.messaging.Message;
import org.springframework.messaging.support.ExecutorSubscribableChannel;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.util.AntPathMatcher;
import reactor.core.publisher.Flux;

/** What frameworks do around a handler: Reactor, parts of Spring, and checking a token with Nimbus. */
final class Frameworks {

    private Frameworks() {}

    static Workload reactor() {
        List<Order> orders = Samples.largeOrders();
        return index -> Flux.fromIterable(orders.get(index).lines())
                .filter(line -> line.quantity() > 2)
                .buffer(4)
                .concatMap(batch -> Flux.fromIterable(batch).map(line -> Math.round(line.price() * line.quantity())))
                .reduce(0L, Long::sum)
                .block();
    }

    static Workload expression() {
        Expression rule = new SpelExpressionParser()
                .parseExpression("lines.?[quantity > 3 and price < 150].size() + (express ? 10 : note.length())");
        StandardEvaluationContext context = new StandardEvaluationContext();
        List<Order> orders = Samples.smallOrders();
        return index -> rule.getValue(context, orders.get(index), Integer.class);
    }

    static Workload message() {
        ExecutorSubscribableChannel channel = new ExecutorSubscribableChannel();
        AtomicReference<Message<?>> reply = new AtomicReference<>();
        channel.subscribe(message -> reply.set(
                MessageBuilder.fromMessage(message).setHeader("handled", true).build()));
        List<Order> orders = Samples.smallOrders();
        return index -> {
            Order order = orders.get(index);
            channel.send(MessageBuilder.withPayload(order)
                    .setHeader("customer", order.customer())
                    .setHeader("contentType", "application/json")
                    .build());
            return reply.get().getHeaders().size();
        };
    }

    static Workload pathMatch() throws Exception {
        AntPathMatcher matcher = new AntPathMatcher();
        List<String> paths = Samples.map(
                Samples.smallOrders(), order -> "/shop/" + order.customer() + "/orders/" + order.id() + "/lines");
        return index -> matcher.extractUriTemplateVariables("/shop/{customer}/orders/{id}/**", paths.get(index))
                .get("id")
                .length();
    }

    static Workload jwt() throws Exception {
        byte[] key = new byte[32];
        MACVerifier verifier = new MACVerifier(key);
        List<String> tokens = Samples.map(Samples.smallOrders(), order -> {
            JWTClaimsSet claims = new JWTClaimsSet.Builder()
                    .subject(order.customer())
                    .claim("scope", order.note())
                    .build();
            SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims);
            token.sign(new MACSigner(key));
            return token.serialize();
        });
        return index -> {
            SignedJWT token = SignedJWT.parse(tokens.get(index));
            return token.verify(verifier) ? token.getJWTClaimsSet().getSubject().length() : 0;
        };
    }
}
