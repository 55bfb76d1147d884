"""Gradle builds with a settings script of their own, which gives the versions, and builds with unrelated BOMs."""

from artifacts import BOOT_BOM, CLIENTS, SPRING_KAFKA
from gradle_builds import MANAGEMENT

BOOT = '"org.springframework.boot"'
SPLIT = '"org.apache.kafka", "kafka-clients"'


def build(dependency: str, plugin: str = "", rule: str = "", catalog: str = "", suffix: str = "") -> dict[str, str]:
    declaration = "val bootVersion: String by settings" if suffix else ""
    settings = (
        f"pluginManagement {{\n{declaration}\nrepositories {{ mavenCentral() }}\n"
        f"resolutionStrategy {{\neachPlugin {{\n{rule}\n}}\n}}\n}}\n"
        f'dependencyResolutionManagement {{\nversionCatalogs {{\n{catalog}\n}}\n}}\ninclude("app")\n'
    )
    plugins = f"{plugin}\n{MANAGEMENT}" if plugin else ""
    return {
        f"settings.gradle{suffix}": settings,
        "gradle.properties": "bootVersion=3.4.10\nkafkaVersion=3.4.1\n",
        "app/build.gradle": f'plugins {{\nid("java")\n{plugins}\n}}\ndependencies {{\nimplementation {dependency}\n}}\n',
    }


def builds() -> list[dict[str, str]]:
    spring, boot, is_boot = f'"{SPRING_KAFKA}"', f"id({BOOT})", f"if (requested.id.id == {BOOT})"
    rules = [
        f"{is_boot} useVersion(bootVersion)",
        f'if (requested.id.id == "other") {{\nuseVersion("1.0")\n}} else {is_boot} {{\nuseVersion "3.5.7"\n}}',
        f'switch (requested.id.id) {{\ncase {BOOT}:\nuseVersion("$bootVersion")\n}}',
    ]
    libraries = [
        f'library("kafka-clients", "{CLIENTS}:3.0.0")',
        f'library("kafka-clients", {SPLIT}).version(kafkaVersion)',
        f'version("kafka", "3.0.0")\nlibrary("kafka-clients", {SPLIT})\n.versionRef("kafka")',
        f'version("kafka", kafkaVersion)\nlibrary("kafka-clients", {SPLIT}).versionRef("kafka")',
        f'library("kafka-clients", {SPLIT}).version {{ strictly("3.0.0") }}',
    ]
    boms = ["tools.jackson:jackson-bom:3.0.2", "org.mockito:mockito-bom:5.14.2", "io.github.resilience4j:resilience4j-bom:2.2.0"]
    managed = f'plugin("boot", {BOOT}).version("3.4.10")\nlibrary("kafka", "org.springframework.kafka", "spring-kafka").withoutVersion()'
    return [
        *(build(spring, boot, rule) for rule in rules),
        build(spring, boot, f"when (requested.id.id) {{\n{BOOT} -> useVersion(bootVersion)\n}}", suffix=".kts"),
        build(spring, f'{boot} version "3.5.7"', rules[0]),
        build(spring, f'{boot} version "3.5.7"', f"if (requested.version == null) {{\n{rules[0]}\n}}"),
        *(build("libs.kafka.clients", catalog=f"libs {{\n{lines}\n}}") for lines in libraries),
        build("deps.bundles.all", catalog=f'create("deps") {{\n{libraries[2]}\nbundle("all", listOf("kafka-clients"))\n}}', suffix=".kts"),
        build("libs.kafka", "alias(libs.plugins.boot)", catalog=f"libs {{\n{managed}\n}}"),
        *(build(f'{spring}\nimplementation platform("{BOOT_BOM}:3.5.7")\nimplementation platform("{bom}")') for bom in boms),
    ]
