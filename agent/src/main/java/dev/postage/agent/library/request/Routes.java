package dev.postage.agent.library.request;

/** Builds routes from the parts that an application has declared. Servlet requests may be of either API, javax or jakarta. */
final class Routes {

    private Routes() {}

    /** The route of a servlet. The default servlet's pattern, a slash, becomes {@code /*}, so that it is not mistaken for the root. */
    static String ofServlet(String contextPath, String pattern) {
        return join(contextPath, "/".equals(pattern) ? "/*" : pattern);
    }

    /** The context path as it was configured. A request's own method returns it as the client has spelled it. */
    static String contextPath(Object requestOrHandler) {
        return (String) Members.call(Members.call(requestOrHandler, "getServletContext"), "getContextPath");
    }

    /**
     * What precedes the routes of a router in a servlet: the context path, and the servlet's prefix if it is mapped to one.
     *
     * @param atRoot whether the request is for the router's root, so that nothing follows the prefix
     */
    static String base(Object servletRequest, boolean atRoot) {
        boolean hasPrefix = atRoot || Members.call(servletRequest, "getPathInfo") != null;
        return join(
                contextPath(servletRequest),
                hasPrefix ? (String) Members.call(servletRequest, "getServletPath") : null);
    }

    /** Whether the container is showing an error page, whose route says nothing about the request. */
    static boolean isErrorPage(Object servletRequest) {
        return Members.call(servletRequest, "getDispatcherType") instanceof Enum<?> type
                && type.name().equals("ERROR");
    }

    /**
     * Reads an attribute of Spring's, in a hook on one of its web classes. Attributes are named after classes, and so move with a relocated copy.
     *
     * @param name from {@code web.} on
     */
    static Object springAttribute(Call call, Object requestOrExchange, String name) {
        String spring = call.method().substring(0, call.method().lastIndexOf(".web.") + 1);
        return Members.call(requestOrExchange, "getAttribute", spring.concat(name));
    }

    /** Joins two paths, which may be null or empty. The result starts with a slash, and there is exactly one between them. */
    static String join(String first, String second) {
        String start = absolute(first);
        String end = absolute(second);
        if (start.length() == 1 || end.length() == 1) {
            return end.length() == 1 ? start : end;
        }
        return start.concat(start.endsWith("/") ? end.substring(1) : end);
    }

    private static String absolute(String path) {
        return path == null ? "/" : path.startsWith("/") ? path : "/".concat(path);
    }
}
