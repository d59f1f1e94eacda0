package com.acme.orders;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;

@Entity
public class Parcel {
    @Id
    private long id;

    private String truck;

    @ManyToOne(fetch = FetchType.LAZY)
    private Order order;

    protected Parcel() {}

    public Parcel(long id, String truck, Order order) {
        this.id = id;
        this.truck = truck;
        this.order = order;
    }

    public Order getOrder() {
        return order;
    }
}
