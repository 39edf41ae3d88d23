package program;

import io.locker.spring.Locked;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** A guarded method that changes an entity, which its caller may have loaded before the lock. */
@Configuration(proxyBeanMethods = false)
@EnableTransactionManagement
class Entities implements Style {
    private static final DataSource DATABASE = H2.create();

    @Entity(name = "item")
    static class Item {
        @Id
        String name = "tea";

        int quantity;
    }

    @Component
    static class Service {
        @Locked(value = "entity", guard = true)
        @Transactional("jpaManager")
        public int addOne(EntityManager entities) {
            return ++entities.find(Item.class, "tea").quantity;
        }
    }

    @Bean
    LocalContainerEntityManagerFactoryBean entityManagers() {
        LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(DATABASE);
        factory.setManagedTypes(PersistenceManagedTypes.of(Item.class.getName()));
        factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        factory.setJpaPropertyMap(Map.of("hibernate.hbm2ddl.auto", "create-only"));
        return factory;
    }

    @Bean
    JpaTransactionManager jpaManager(EntityManagerFactory factory) {
        return new JpaTransactionManager(factory);
    }

    @Override
    public void check(ApplicationContext context) throws Exception {
        Service service = context.getBean(Service.class);
        EntityManager entities =
                SharedEntityManagerCreator.createSharedEntityManager(context.getBean(EntityManagerFactory.class));
        TransactionTemplate caller = new TransactionTemplate(context.getBean(JpaTransactionManager.class));
        caller.executeWithoutResult(status -> entities.persist(new Item()));
        Expect.equal(1, service.addOne(entities));
        Expect.failure(
                OptimisticLockingFailureException.class,
                () -> caller.executeWithoutResult(status -> {
                    entities.find(Item.class, "tea");
                    entities.createNativeQuery("update item set quantity = 10").executeUpdate();
                    service.addOne(entities);
                }));
    }
}
