package program;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
class Item {
    @Id
    private String name;

    private int quantity;

    Item() {}

    Item(String name) {
        this.name = name;
    }

    int add(int more) {
        return quantity += more;
    }
}
