package com.acme.cinema;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Async;
import org.springframework.stereotype.Service;

@Service
class Tickets {
    private final JdbcClient database;

    Tickets(JdbcClient database) {
        this.database = database;
    }

    /** Runs on another thread, but still counts towards the request that called it. */
    @Async
    void issue(int film, int count) {
        database.sql("update film set tickets = tickets + ? where id = ?")
                .params(count, film)
                .update();
    }
}
