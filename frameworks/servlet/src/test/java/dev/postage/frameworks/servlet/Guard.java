package dev.postage.frameworks.servlet;

import dev.postage.frameworks.Work;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Does one unit of work for each request, and rejects those with the parameter {@code reject}. */
final class Guard implements Filter {

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        Work.times(request.getDispatcherType() == DispatcherType.REQUEST ? 1 : 0);
        if (request.getParameter("reject") == null) {
            chain.doFilter(request, response);
        } else {
            ((HttpServletResponse) response).sendError(403);
        }
    }
}
