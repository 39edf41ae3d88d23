package io.locker.houserules;

import java.util.LinkedHashMap;
import java.util.Map;

/** Every rule about files, by the name a failing test shows. */
final class HouseRules {

    static final Map<String, Rule> ALL = all();

    private HouseRules() {}

    private static Map<String, Rule> all() {
        Map<String, Rule> rules = new LinkedHashMap<>();
        rules.put("files and lines are short", LengthRules::filesAndLines);
        rules.put("methods are short", LengthRules::methodsAndParameters);
        rules.put("packages are null-marked", SourceRules::packagesAreNullMarked);
        rules.put("the machine has no floating point", SourceRules::machineHasNoFloatingPoint);
        rules.put("only the codec knows documents", SourceRules::onlyTheCodecKnowsDocuments);
        rules.put("test names are short sentences", SourceRules::testNamesAreShortSentences);
        rules.put("each test has a tier", TierRules::eachTestHasATier);
        rules.put("tests start processes in one way", SourceRules::testsStartProcessesInOneWay);
        rules.put("libraries list their API", ApiRules::librariesListTheirApi);
        rules.put("public types are API or internal", ApiRules::publicTypesAreApiOrInternal);
        rules.put("libraries leave applications alone", DependencyRules::librariesLeaveApplicationsAlone);
        rules.put("links resolve", MarkdownRules::linksResolve);
        rules.put("headings make a tree", MarkdownRules::headingsMakeATree);
        rules.put("backend pages have one template", MarkdownRules::backendPagesHaveOneTemplate);
        rules.put("README begins with code", MarkdownRules::readmeBeginsWithCode);
        rules.put("guides begin with code", MarkdownRules::guidesBeginWithCode);
        rules.put("the track record names its tests", TrackRecordRules::namesItsTests);
        rules.put("every build tests the track record", TrackRecordRules::isTestedByEveryBuild);
        rules.put("blocks name their language", SnippetRules::blocksNameTheirLanguage);
        rules.put("code is cut from regions", SnippetRules::codeIsCutFromRegions);
        rules.put("the BOM names what is published", BomRules::namesWhatIsPublished);
        return rules;
    }
}
