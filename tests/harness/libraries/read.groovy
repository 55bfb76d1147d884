// Rewrites src/workspace/build_files/libraries.tsv: the kafka-clients that each version of a framework brings along, as Maven
// reads it from the POMs. Versions that the table has already are not asked for again.
import org.eclipse.aether.RepositorySystem
import org.eclipse.aether.artifact.DefaultArtifact
import org.eclipse.aether.resolution.ArtifactDescriptorException
import org.eclipse.aether.resolution.ArtifactDescriptorRequest
import org.eclipse.aether.resolution.VersionRangeRequest

/** The name in the table, the artifact that decides, the first version that has to do with kafka-clients, and the first that uses another artifact. */
def libraries = [
    ['spring-boot', 'org.springframework.boot:spring-boot-dependencies', '1.5.0'],
    ['quarkus', 'io.quarkus:quarkus-bom', '0.13.0', '2.0.0'],
    ['quarkus', 'io.quarkus.platform:quarkus-bom', '2.0.0'],
    ['spring-kafka', 'org.springframework.kafka:spring-kafka', '1.1.0'],
    ['spring-cloud-stream', 'org.springframework.cloud:spring-cloud-stream-binder-kafka', '2.0.0'],
    ['camel-kafka', 'org.apache.camel:camel-kafka', '2.20.0'],
    ['micronaut', 'io.micronaut:micronaut-bom', '2.0.0', '4.0.0'],
    ['micronaut', 'io.micronaut.platform:micronaut-platform', '4.0.0'],
    ['micronaut-kafka', 'io.micronaut.kafka:micronaut-kafka', '4.3.0'],
    ['reactor-kafka', 'io.projectreactor.kafka:reactor-kafka', '1.0.0'],
    ['akka-stream-kafka', 'com.typesafe.akka:akka-stream-kafka_2.13', '1.0.4'],
    ['pekko-connectors-kafka', 'org.apache.pekko:pekko-connectors-kafka_2.13', '1.0.0'],
    ['flink-connector-kafka', 'org.apache.flink:flink-connector-kafka_2.12', '1.7.0', '1.15.0'],
    ['flink-connector-kafka', 'org.apache.flink:flink-connector-kafka', '1.15.0'],
    ['flink-connector-kafka-0.10', 'org.apache.flink:flink-connector-kafka-0.10_2.11', '1.2.0'],
    ['flink-connector-kafka-0.11', 'org.apache.flink:flink-connector-kafka-0.11_2.11', '1.4.0'],
    ['spark-sql-kafka', 'org.apache.spark:spark-sql-kafka-0-10_2.12', '2.4.0', '4.0.0'],
    ['spark-sql-kafka', 'org.apache.spark:spark-sql-kafka-0-10_2.13', '4.0.0'],
]

def root = project.basedir.toPath().resolve('../../..').normalize()
def table = root.resolve('src/workspace/build_files/libraries.tsv').toFile()
def newest = root.resolve('src/kafka/releases.txt').toFile().readLines().last()
def known = table.readLines().drop(1)*.split('\t')*.toList()
def system = session.container.lookup(RepositorySystem)
def repositories = project.remoteProjectRepositories

/** `2.3.1.RELEASE` and `3.30.0.1` as numbers; null for milestones and candidates. */
def numbers = { String version ->
    def plain = version.replaceFirst(/[.-](RELEASE|Final)$|-\d+\.\d+$/, '')
    plain ==~ /\d+(\.\d+)+/ ? (plain.split(/\./)*.toInteger() + [0, 0, 0]).take(4) : null
}
def order = { a, b -> [a, b].transpose().findResult { x, y -> (x <=> y) ?: null } ?: 0 }
def version = { dependencies, String group, String artifact ->
    dependencies.find { it.artifact.groupId == group && it.artifact.artifactId == artifact }?.artifact?.version
}
/** What Maven takes for a POM: the nearest kafka-clients that it needs through libraries for Kafka; else what it manages, as a BOM does. */
def brings
brings = { String coordinates ->
    def read = { system.readArtifactDescriptor(session.repositorySession, new ArtifactDescriptorRequest(new DefaultArtifact("$it"), repositories, null)) }
    def own = read(coordinates)
    for (def poms = [own]; poms; ) {
        def needed = poms.collectMany { it.dependencies.findAll { it.scope in ['', 'compile', 'runtime'] } }
        def found = version(needed, 'org.apache.kafka', 'kafka-clients')
        if (found) return found
        poms = needed*.artifact.findAll { it.artifactId.contains('kafka') }.collect { read("$it.groupId:$it.artifactId:$it.version") }
    }
    def library = own.managedDependencies*.artifact.find { it.artifactId in ['spring-kafka', 'micronaut-kafka'] }
    version(own.managedDependencies, 'org.apache.kafka', 'kafka-clients') ?: library?.with { brings("$it.groupId:$it.artifactId:$it.version") }
}

def rows = []
libraries.each { library ->
    def (name, artifact, first, renamed) = library
    def mine = known.findAll { it[0] == name }
    def range = system.resolveVersionRange(session.repositorySession, new VersionRangeRequest(new DefaultArtifact("$artifact:[0,)"), repositories, null))
    // What the table has stays, also where Central no longer lists it.
    def versions = (range.versions*.toString() + mine*.getAt(1..2).flatten()).findAll { numbers(it) && order(numbers(it), numbers(first)) >= 0 }
    if (renamed) versions = versions.findAll { order(numbers(it), numbers(renamed)) < 0 }
    versions.unique { numbers(it) }.sort { a, b -> order(numbers(a), numbers(b)) }.each { one ->
        def plain = one.replaceFirst(/[.-](RELEASE|Final)$|-\d+\.\d+$/, '')
        def row = mine.find { order(numbers(it[1]), numbers(one)) <= 0 && order(numbers(one), numbers(it[2])) <= 0 }
        def release = row?.getAt(3)
        try {
            release ?= brings("$artifact:$one")
        } catch (ArtifactDescriptorException error) {
            println error.message // A parent, for example, that was never published: nobody can use this version.
        }
        if (!release) {
            println "$name $plain: no kafka-clients found"
        } else if (rows && rows.last()[0] == name && rows.last()[3] == release) {
            rows.last()[2] = plain
        } else {
            rows << [name, plain, plain, release]
        }
    }
}
def head = "# Read from the POMs on Maven Central when kafka-clients $newest was the newest, on ${java.time.LocalDate.now()}"
table.text = ([head] + rows*.join('\t')).join('\n') + '\n'
