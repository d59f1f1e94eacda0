package dev.postage.frameworks.servlet;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.asyncDispatch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;

/** Calls the shop through MockMvc, from a method that stands for a test. */
final class MockShop {

    private MockShop() {}

    public static void main(String[] arguments) throws Exception {
        MockMvc shop = MockMvcBuilders.standaloneSetup(new ShopController(new SpringShop.Receipts()))
                .addFilters(new Guard())
                .build();
        for (int i = 0; i < 3; i++) {
            browses(shop);
        }
    }

    private static void browses(MockMvc shop) throws Exception {
        shop.perform(get("/products/tea"));
        shop.perform(get("/products/tea?reject=yes"));
        shop.perform(asyncDispatch(shop.perform(get("/future")).andReturn()));
        new Guard().doFilter(new MockHttpServletRequest(), new MockHttpServletResponse(), new MockFilterChain());
    }
}
