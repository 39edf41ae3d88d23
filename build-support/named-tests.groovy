// Fails the build at its end if a name in -Dtest has matched no test in any module. Surefire sees one module at a
// time, so it can only demand a match in every module or in none. The profile "named-tests" runs this in each module.
import groovy.xml.XmlSlurper
import java.lang.reflect.InvocationHandler
import java.lang.reflect.Method
import java.lang.reflect.Proxy
import org.apache.maven.execution.ExecutionEvent
import org.apache.maven.execution.ExecutionListener
import org.apache.maven.execution.MavenExecutionRequest
import org.apache.maven.execution.MavenSession
import org.apache.maven.plugin.MojoFailureException
import org.apache.maven.surefire.api.testset.TestListResolver

/** Returns the class file and the method of each test in the reports of this build. */
static List<List<String>> reportedTests(MavenSession build) {
    List<File> reports = build.projects
            .collectMany { ["$it.build.directory/surefire-reports", "$it.build.directory/surefire-reports/alone"] }
            .collectMany { new File(it).listFiles()?.toList() ?: [] }
            .findAll { it.name ==~ /TEST-.*\.xml/ && it.lastModified() >= build.startTime.time }
    reports.collectMany { new XmlSlurper().parse(it).testcase.list() }.collectMany { test ->
        String type = test.@classname.text().replace('.', '/')
        String method = test.@name.text().find(/^\w*/)
        String suite = test.parent().@name.text().replace('.', '/') // differs for a nested class that is inherited
        [type, type.takeBefore('$') ?: type, suite].collect { [it + '.class', method] }
    }
}

/** Returns the names in -Dtest that select tests, with "Type#a+b" as two. */
static List<String> names(String list) {
    list.tokenize(',')*.trim().findAll { !it.startsWith('!') }.collectMany { name ->
        boolean hasMethods = name.contains('#') && !name.startsWith('%regex')
        hasMethods ? name.takeAfter('#').tokenize('+').collect { name.takeBefore('#') + '#' + it } : [name]
    }
}

/** As soon as one name has a method, Surefire leaves out each nested class that is not named itself. */
static String withNestedClasses(String list) {
    List<String> nested = names(list).findAll { !it.startsWith('%regex') && !it.startsWith('#') }
            .collect { it.replaceFirst('#|$') { String end -> '$*' + end } }
    list.contains('#') ? ([list] + nested).join(',') : list
}

static void requireMatches(MavenSession build, String list) {
    List<List<String>> tests = reportedTests(build)
    List<String> unmatched = names(list).findAll { name ->
        TestListResolver pattern = new TestListResolver(name)
        !tests.any { type, method -> pattern.shouldRun(type, method) }
    }
    if (unmatched) {
        build.result.addException(new MojoFailureException(
                "No test has this name in the modules of this build. Check the name, or leave out -pl. names=$unmatched"))
    }
}

project.properties['surefire.failIfNoSpecifiedTests'] = 'false'

MavenExecutionRequest request = session.request
synchronized (request) {
    if (request.data.putIfAbsent('named-tests', true) == null) {
        String list = session.userProperties.getProperty('test', '')
        [session.userProperties, session.systemProperties]*.setProperty('test', withNestedClasses(list))
        ExecutionListener console = request.executionListener
        InvocationHandler handler = { Object proxy, Method method, Object[] arguments ->
            if (method.name == 'sessionEnded') {
                MavenSession build = (arguments[0] as ExecutionEvent).session
                if (!build.result.hasExceptions()) {
                    requireMatches(build, list)
                }
            }
            method.invoke(console, arguments)
        }
        request.executionListener =
                Proxy.newProxyInstance(ExecutionListener.classLoader, [ExecutionListener] as Class[], handler) as ExecutionListener
    }
}
