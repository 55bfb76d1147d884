// Rewrites fixtures/applications/binder_acks.tsv: the version of spring-cloud-stream-binder-kafka-core that each release of the
// Kafka binder and of its BOMs selects, and the default of requiredAcks in that jar. A BOM may select a jar that the repository
// does not have; its default is recorded as `unavailable`.
import java.util.spi.ToolProvider
import org.eclipse.aether.RepositorySystem
import org.eclipse.aether.artifact.DefaultArtifact
import org.eclipse.aether.resolution.ArtifactDescriptorRequest
import org.eclipse.aether.resolution.ArtifactRequest
import org.eclipse.aether.resolution.ArtifactResolutionException
import org.eclipse.aether.resolution.VersionRangeRequest
import org.eclipse.aether.transfer.ArtifactNotFoundException

/** The artifact, its oldest minor line, and the first line of which every release is recorded. */
def artifacts = [
    ['spring-cloud-stream-binder-kafka', '3.1', '4.3'],
    ['spring-cloud-stream-dependencies', '3.1', '4.3'],
    ['spring-cloud-dependencies', '2020.0', '2025.0'],
]
def binder = 'spring-cloud-stream-binder-kafka'
def core = 'spring-cloud-stream-binder-kafka-core'

def system = session.container.lookup(RepositorySystem)
def repositories = project.remoteProjectRepositories
def artifact = { String name, String version -> new DefaultArtifact("org.springframework.cloud:$name:$version") }
def minorLine = { String version -> version.tokenize('.').with { it[0].toInteger() * 1000 + it[1].toInteger() } }

/** Returns the core version that a POM depends on or manages. If a BOM manages only the binder, the binder's POM decides. */
def coreVersion
coreVersion = { String name, String version ->
    def pom = system.readArtifactDescriptor(session.repositorySession, new ArtifactDescriptorRequest(artifact(name, version), repositories, null))
    def listed = (name == binder ? pom.dependencies : pom.managedDependencies)*.artifact
    listed.find { it.artifactId == core }?.version ?: listed.find { it.artifactId == binder }?.with { coreVersion(binder, it.version) }
}

/** Returns the constant that the constructor assigns. Fails if anything but the setter also assigns it, or the getter changes it. */
def defaultAcks = { String version ->
    def jar
    try {
        jar = system.resolveArtifact(session.repositorySession, new ArtifactRequest(artifact(core, version), repositories, null)).artifact.file
    } catch (ArtifactResolutionException error) {
        if (error.cause instanceof ArtifactNotFoundException) return 'unavailable'
        throw error
    }
    def code = new StringWriter()
    ToolProvider.findFirst('javap').get().run(new PrintWriter(code), new PrintWriter(System.err, true), '-p', '-c', '-cp', jar.path,
        'org.springframework.cloud.stream.binder.kafka.properties.KafkaBinderConfigurationProperties')
    def methods = code.toString().split(/\R\R/)
    def writers = methods.findAll { it =~ /putfield .* requiredAcks:/ && !it.contains(' setRequiredAcks(') }
    assert writers.size() == 1 && writers[0].contains('KafkaBinderConfigurationProperties('), "$version: unexpected assignment"
    assert methods.any { it =~ /getRequiredAcks\(\);\s+Code:\s+0: aload_0\s+1: getfield .* requiredAcks:.*\s+4: areturn/ }, "$version: unexpected getter"
    def constants = writers[0].findAll(/String (\S+)\s+\d+: putfield .* requiredAcks:/) { match, constant -> constant }
    assert constants.size() == 1, "$version: no single constant"
    constants[0]
}.memoize()

def rows = [['artifact', 'version', 'binder', 'acks']]
artifacts.each { name, oldest, complete ->
    def range = system.resolveVersionRange(session.repositorySession, new VersionRangeRequest(artifact(name, '[0,)'), repositories, null))
    def releases = range.versions*.toString().findAll { it ==~ /\d+(\.\d+)+/ && minorLine(it) >= minorLine(oldest) }
    assert releases, "$name: no releases listed"
    println "$name: ${releases.join(' ')}"
    releases.groupBy(minorLine).each { line, versions ->
        def start = rows.size()
        for (release in versions.reverse()) {
            def version = coreVersion(name, release)
            if (!version) {
                println "$name $release: manages no Kafka binder"
                continue
            }
            rows.add(start, [name, release, version, defaultAcks(version)])
            // An older line goes back only to its last release with a jar.
            if (line < minorLine(complete) && defaultAcks(version) != 'unavailable') break
        }
    }
}
new File(project.basedir, '../../../fixtures/applications/binder_acks.tsv').text = rows*.join('\t').join('\n') + '\n'
