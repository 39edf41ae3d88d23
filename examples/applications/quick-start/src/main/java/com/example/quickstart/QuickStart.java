package com.example.quickstart;

import io.locker.spring.LockedJob;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

@SpringBootApplication
@EnableScheduling
public class QuickStart {

    @Scheduled(cron = "*/5 * * * * *")
    @LockedJob("report")
    public void report() {
        System.out.println("This instance writes the report.");
    }

    public static void main(String[] args) {
        SpringApplication.run(QuickStart.class, args);
    }
}
