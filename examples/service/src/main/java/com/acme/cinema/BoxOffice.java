package com.acme.cinema;

import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class BoxOffice {
    private final JdbcClient database;
    private final Tickets tickets;

    BoxOffice(JdbcClient database, Tickets tickets) {
        this.database = database;
        this.tickets = tickets;
    }

    record Film(int id, String title) {}

    record Booking(int film, List<String> seats) {}

    record Price(int cents) {}

    @GetMapping("/films/{id}")
    Film film(@PathVariable int id) {
        return database.sql("select title from film where id = ?")
                .param(id)
                .query((row, index) -> new Film(id, row.getString(1)))
                .single();
    }

    @PostMapping("/bookings")
    Price book(@RequestBody Booking booking) {
        int cents = priceOf(booking.seats());
        tickets.issue(booking.film(), booking.seats().size());
        return new Price(cents);
    }

    private int priceOf(List<String> seats) {
        return database.sql("select sum(cents) from seat where name in (:seats)")
                .param("seats", seats)
                .query(Integer.class)
                .single();
    }
}
