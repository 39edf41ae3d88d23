package io.locker.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;
import org.junit.jupiter.api.Test;

class QuickClientConfigTest {
    @Test
    void eachPropertyThatZooKeeperCopiesIsNoticed() throws ReflectiveOperationException {
        // ZooKeeper has an entry for each name that it looked up, but no method that lists them.
        Field properties = ZKConfig.class.getDeclaredField("properties");
        properties.setAccessible(true);

        assertThat(((Map<?, ?>) properties.get(new ZKClientConfig())).keySet())
                .hasSizeGreaterThan(10)
                .allMatch(name -> QuickClientConfig.concernZooKeeper(Set.of("user.dir", name.toString())));
    }

    @Test
    void otherPropertiesAreIgnored() {
        assertThat(QuickClientConfig.concernZooKeeper(Set.of("user.dir", "java.home")))
                .isFalse();
    }
}
