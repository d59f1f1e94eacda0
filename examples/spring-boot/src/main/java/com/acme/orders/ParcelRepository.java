package com.acme.orders;

import java.util.List;
import org.springframework.data.jpa.repository.EntityGraph;
import org.springframework.data.repository.Repository;

public interface ParcelRepository extends Repository<Parcel, Long> {
    // Without the entity graph, the order of each parcel takes a query of its own, and the build fails.
    @EntityGraph(attributePaths = "order")
    List<Parcel> findByTruck(String truck);
}
