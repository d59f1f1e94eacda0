package com.acme.orders;

import java.util.List;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
public class DepartureListener {
    public record TruckDeparted(String truck) {}

    public record ParcelShipped(String customer) {}

    private final ParcelRepository parcels;

    public DepartureListener(ParcelRepository parcels) {
        this.parcels = parcels;
    }

    /** Spring publishes the events that it returns. */
    @EventListener
    @Transactional(readOnly = true)
    public List<ParcelShipped> on(TruckDeparted event) {
        return parcels.findByTruck(event.truck()).stream()
                .map(parcel -> new ParcelShipped(parcel.getOrder().getCustomer()))
                .toList();
    }
}
