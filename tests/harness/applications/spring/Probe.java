import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindingPostProcessor;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.cloud.stream.binder.ExtendedConsumerProperties;
import org.springframework.cloud.stream.binder.ExtendedProducerProperties;
import org.springframework.cloud.stream.binder.kafka.KafkaMessageChannelBinder;
import org.springframework.cloud.stream.binder.kafka.config.ExtendedBindingHandlerMappingsProviderConfiguration;
import org.springframework.cloud.stream.binder.kafka.properties.KafkaBinderConfigurationProperties;
import org.springframework.cloud.stream.binder.kafka.properties.KafkaExtendedBindingProperties;
import org.springframework.cloud.stream.binder.kafka.provisioning.KafkaTopicProvisioner;
import org.springframework.cloud.stream.config.BindingHandlerAdvise;
import org.springframework.cloud.stream.config.BindingServiceProperties;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Loads each project with Spring Boot's config data loader, and builds the client factories with the bean methods of
 * KafkaAutoConfiguration and of the binder. Beans are registered by name, without scanning, so a project takes
 * milliseconds. No client is created.
 */
public final class Probe {
    private static final String BOOT = ClassUtils.isPresent("org.springframework.boot.kafka.autoconfigure.KafkaProperties", null)
            ? "org.springframework.boot.kafka.autoconfigure."
            : "org.springframework.boot.autoconfigure.kafka.";

    public static void main(String[] arguments) throws Exception {
        LoggingSystem.get(Probe.class.getClassLoader()).setLogLevel(null, LogLevel.OFF);
        Projects.answer(project -> {
            try (Context context = new Context()) {
                context.setEnvironment(environment(project.profiles, project.variables));
                boolean usesBinder = project.files.values().stream().anyMatch(text -> text.contains("orders-out-0"));
                registerBoot(context);
                if (usesBinder) registerBinder(context);
                context.refresh();
                if (usesBinder) return binderClients(context);
                return Map.of(
                        "producer", producer(context.getBean("kafkaProducerFactory")),
                        "consumer", consumer(context.getBean("kafkaConsumerFactory")));
            }
        });
    }

    private static final class Context extends GenericApplicationContext {
        /** Keeps the reflection caches for the next project. */
        @Override
        protected void resetCommonCaches() {}

        RootBeanDefinition add(String name, Class<?> type) {
            RootBeanDefinition bean = new RootBeanDefinition(type);
            bean.setAutowireMode(RootBeanDefinition.AUTOWIRE_CONSTRUCTOR);
            registerBeanDefinition(name, bean);
            return bean;
        }

        void addBeanMethods(Class<?> configuration, String... names) {
            add(configuration.getName(), configuration);
            for (Method method : configuration.getDeclaredMethods()) {
                if (!List.of(names).contains(method.getName())) continue;
                RootBeanDefinition bean = add(method.getName(), null);
                bean.setFactoryBeanName(configuration.getName());
                bean.setUniqueFactoryMethodName(method.getName());
            }
        }
    }

    private static ConfigurableEnvironment environment(List<String> profiles, Map<String, Object> variables) throws Exception {
        var constructor = Class.forName("org.springframework.boot.ApplicationEnvironment").getDeclaredConstructor();
        constructor.setAccessible(true);
        var environment = (ConfigurableEnvironment) constructor.newInstance();
        var sources = environment.getPropertySources();
        sources.replace("systemEnvironment", new SystemEnvironmentPropertySource("systemEnvironment", variables));
        sources.remove("systemProperties");
        if (!profiles.isEmpty()) {
            sources.addFirst(new MapPropertySource("arguments", Map.of("spring.profiles.active", String.join(",", profiles))));
        }
        ConfigurationPropertySources.attach(environment);
        ConfigDataEnvironmentPostProcessor.applyTo(environment);
        return environment;
    }

    private static void registerBoot(Context context) throws Exception {
        context.getBeanFactory().setConversionService(new ApplicationConversionService());
        ConfigurationPropertiesBindingPostProcessor.register(context);
        context.add("kafkaProperties", Class.forName(BOOT + "KafkaProperties"));
        context.addBeanMethods(Class.forName(BOOT + "KafkaAutoConfiguration"),
                "kafkaConnectionDetails", "kafkaProducerFactory", "kafkaConsumerFactory");
    }

    private static void registerBinder(Context context) throws Exception {
        String defaults = "org.springframework.cloud.stream.binder.kafka.common.KafkaBinderEnvironmentPostProcessor";
        if (!ClassUtils.isPresent(defaults, null)) defaults = defaults.replace(".common", "");
        call(Class.forName(defaults).getConstructor().newInstance(), "postProcessEnvironment", context.getEnvironment(), null);
        context.getBeanFactory().registerSingleton("integrationConversionService", new ApplicationConversionService());
        var mappings = new ExtendedBindingHandlerMappingsProviderConfiguration().kafkaExtendedPropertiesDefaultMappingsProvider();
        var advise = BindingHandlerAdvise.class.getDeclaredConstructors()[0];
        advise.setAccessible(true);
        Object[] arguments = Arrays.copyOf(new Object[] {mappings.getDefaultMappings()}, advise.getParameterCount());
        context.getBeanFactory().registerSingleton("advise", advise.newInstance(arguments));
        context.add("bindings", BindingServiceProperties.class);
        context.add("kafkaBindings", KafkaExtendedBindingProperties.class);
        context.addBeanMethods(Class.forName("org.springframework.cloud.stream.binder.kafka.config.KafkaBinderConfiguration"),
                "configurationProperties", "provisioningProvider");
    }

    private static Map<String, Map<?, ?>> binderClients(Context context) throws Exception {
        var properties = context.getBean(KafkaBinderConfigurationProperties.class);
        var bindings = context.getBean(KafkaExtendedBindingProperties.class);
        var binder = new KafkaMessageChannelBinder(properties, context.getBean(KafkaTopicProvisioner.class));
        String prefix = properties.getTransaction().getTransactionIdPrefix();
        boolean isTransactional = StringUtils.hasText(prefix);
        var output = new ExtendedProducerProperties<>(isTransactional
                ? properties.getTransaction().getProducer().getExtension()
                : bindings.getExtendedProducerProperties("orders-out-0"));
        var input = new ExtendedConsumerProperties<>(bindings.getExtendedConsumerProperties("orders-in-0"));
        String group = context.getBean(BindingServiceProperties.class).getGroup("orders-in-0");
        boolean isAnonymous = !StringUtils.hasText(group);
        return Map.of(
                isTransactional ? "producer transaction" : "producer orders-out-0",
                producer(call(binder, "getProducerFactory", isTransactional ? prefix : null, output, "producer", "orders")),
                "consumer orders-in-0",
                consumer(call(binder, "createKafkaConsumerFactory", isAnonymous, isAnonymous ? "anonymous.UUID" : group, input, "consumer", "orders")));
    }

    private static Object call(Object target, String name, Object... arguments) throws Exception {
        Method method = Arrays.stream(target.getClass().getDeclaredMethods()).filter(m -> m.getName().equals(name)).findFirst().get();
        method.setAccessible(true);
        return method.invoke(target, arguments);
    }

    /** The configuration of the factory's first producer. */
    private static Map<?, ?> producer(Object bean) {
        var factory = (DefaultKafkaProducerFactory<?, ?>) bean;
        Map<String, Object> config = new HashMap<>(factory.getConfigurationProperties());
        if (factory.transactionCapable()) config.put("transactional.id", factory.getTransactionIdPrefix() + "0");
        return config;
    }

    private static Map<?, ?> consumer(Object bean) {
        return ((ConsumerFactory<?, ?>) bean).getConfigurationProperties();
    }
}
