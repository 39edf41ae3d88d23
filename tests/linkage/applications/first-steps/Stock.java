package program;

import io.locker.spring.Locked;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Stock {
    @Autowired
    private Items items;

    @PostMapping("/stock/{name}")
    @Locked("stock/#{#name}")
    @Transactional
    public int addOne(@PathVariable String name) {
        return items.findById(name).orElseThrow().add(1);
    }

    @PostMapping("/stock/{name}/add")
    @Locked("stock/#{#name}")
    @Transactional
    public int add(@PathVariable String name, @RequestBody int quantity) {
        return items.findById(name).orElseThrow().add(quantity);
    }

    @PostMapping("/stock/{from}/move")
    @Locked(
            all = {"stock/#{#from}", "stock/#{#to}"},
            guard = true)
    @Transactional
    public int moveOne(@PathVariable String from, @RequestBody String to) {
        items.findById(from).orElseThrow().add(-1);
        return items.findById(to).orElseThrow().add(1);
    }
}
