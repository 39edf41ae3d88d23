package com.example.shop;

import io.locker.spring.Locked;
import java.util.List;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Reads and then writes, so it would lose updates without the lock. */
@Service
public class Stock {
    private final Items items;

    Stock(Items items) {
        this.items = items;
    }

    // region locked-transaction
    @Locked("stock/#{#name}")
    @Transactional
    public void addOne(String name) {
        items.findById(name).orElseThrow().add(1);
    }
    // endregion

    // region locked-several
    @Locked(
            all = {"stock/#{#from}", "stock/#{#to}"},
            guard = true)
    @Transactional
    public void moveOne(String from, String to) {
        items.findById(from).orElseThrow().add(-1);
        items.findById(to).orElseThrow().add(1);
    }
    // endregion

    // region locked-list
    @Locked(all = "stock/#{#names}", guard = true)
    @Transactional
    public void takeOneOfEach(List<String> names) {
        items.findAllById(names).forEach(item -> item.add(-1));
    }
    // endregion
}
