package dev.postage.report.compare.extension;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The parameters of a mojo, after Maven has evaluated them. Unlike a property on the command line, a value that is set here also
 * overrides the POM. Parameters that this version of the plugin lacks are ignored.
 */
final class Parameters {
    private final Object mojo;

    Parameters(Object mojo) {
        this.mojo = unwrapped(mojo);
    }

    /** Listeners get a wrapper in place of a mojo that is written for the API of Maven 4. */
    private static Object unwrapped(Object mojo) {
        if (mojo == null || !mojo.getClass().getName().endsWith("BuildPluginManager$MojoWrapper")) {
            return mojo;
        }
        try {
            Field wrapped = mojo.getClass().getDeclaredField("mojoV4");
            wrapped.setAccessible(true);
            return wrapped.get(mojo);
        } catch (ReflectiveOperationException unknownVersion) {
            return mojo;
        }
    }

    /** Empty if it has no value. */
    String get(String name) throws ReflectiveOperationException {
        return value(name).map(Object::toString).orElse("");
    }

    Optional<Object> value(String name) throws ReflectiveOperationException {
        Optional<Field> field = member(name, Class::getDeclaredFields);
        return field.isPresent() ? Optional.ofNullable(field.get().get(mojo)) : Optional.empty();
    }

    void set(String name, Object value) throws ReflectiveOperationException {
        Optional<Field> field = member(name, Class::getDeclaredFields);
        if (field.isPresent()) {
            field.get().set(mojo, value);
        }
    }

    /** The result of a method without arguments. */
    Optional<Object> call(String name) throws ReflectiveOperationException {
        Optional<Method> method = member(
                name,
                type -> Stream.of(type.getDeclaredMethods())
                        .filter(each -> each.getParameterCount() == 0)
                        .toArray(Method[]::new));
        return method.isPresent() ? Optional.ofNullable(method.get().invoke(mojo)) : Optional.empty();
    }

    /** Passes the messages of the logger in a field to a listener too, even in a quiet build. */
    void overhear(String name, Consumer<String> listener) throws ReflectiveOperationException {
        Optional<Field> field = member(name, Class::getDeclaredFields);
        if (field.isPresent()
                && field.get().getType().isInterface()
                && !Modifier.isStatic(field.get().getModifiers())) {
            Class<?> type = field.get().getType();
            Object logger = field.get().get(mojo);
            set(
                    name,
                    Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                        if (method.getName().equals("info")) {
                            listener.accept(String.valueOf(arguments[0]));
                        }
                        return method.invoke(logger, arguments);
                    }));
        }
    }

    private <M extends AccessibleObject & Member> Optional<M> member(String name, Function<Class<?>, M[]> declared) {
        for (Class<?> type = mojo.getClass(); type != null; type = type.getSuperclass()) {
            for (M member : declared.apply(type)) {
                if (member.getName().equals(name)) {
                    member.setAccessible(true);
                    return Optional.of(member);
                }
            }
        }
        return Optional.empty();
    }
}
