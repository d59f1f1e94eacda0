package quotes;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;

import org.junit.jupiter.api.RepeatedTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.autoconfigure.web.servlet.AutoConfigureMockMvc;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.web.servlet.MockMvc;

@SpringBootTest
@AutoConfigureMockMvc
class QuotesTest {
    @RepeatedTest(500)
    void addsUpAnOrder(@Autowired MockMvc web) throws Exception {
        web.perform(post("/quotes").contentType("application/json").content("[{\"quantity\":3,\"price\":2.50}]"))
                .andExpect(content().string("{\"total\":7.50}"));
    }
}
