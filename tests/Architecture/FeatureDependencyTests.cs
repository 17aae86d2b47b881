using System.Text.RegularExpressions;

namespace Jarvis.Architecture;

/// <summary>
/// Checks the dependencies among the server's features. Project references order the projects, but not the features in one.
/// The files at the root of a project only compose features, and belong to none.
/// </summary>
public sealed partial class FeatureDependencyTests
{
    private sealed record CodeLine(string File, string Feature, string Text);

    private sealed record Use(string Source, string Target, string Place);

    /// <summary>The lines of the features' source files, except comments.</summary>
    private static readonly List<CodeLine> Code =
    [
        .. from file in Repository.ServerCode()
        let feature = Repository.GetFeature(file)
        where feature is not null
        from line in Repository.Lines(file)
        where !line.TrimStart().StartsWith("//", StringComparison.Ordinal)
        select new CodeLine(file, feature, line.Trim()),
    ];

    private static readonly List<Use> Uses =
    [
        .. FindCompiledUses().Concat(FindNamedUses()).Where(use => use.Source != use.Target),
    ];

    [Fact]
    public void Features_use_each_other_without_cycles()
    {
        var dependencies = GetDependencies(Uses);

        Assert.Contains("Integrations/Clusters", dependencies["Operations/Guests"]);
        Expect.None(FindUsesInCycles(Uses).Select(use => $"{use.Source} uses {use.Target}: {use.Place}"));
    }

    [Fact]
    public void A_cycle_through_several_features_is_found()
    {
        Use[] cycle = [new("A", "B", ""), new("B", "C", ""), new("C", "A", "")];

        Assert.Equal(cycle, FindUsesInCycles([new("D", "A", ""), .. cycle, new("C", "E", "")]));
    }

    [Fact]
    public void A_feature_names_no_tool_of_a_feature_that_depends_on_it_or_of_a_higher_project()
    {
        var dependencies = GetDependencies(Uses);
        var featureByTool = ToolCatalogueTests
            .Catalogue()
            .Tools.ToDictionary(tool => tool.Name, tool => GetFeatureOfType(tool.Toolset.FullName!));
        var found = (
            from line in Code
            from match in ToolName.Matches(line.Text)
            let owner = featureByTool.GetValueOrDefault(match.Value)
            where owner is not null && owner != line.Feature
            where GetProjectIndex(owner) > GetProjectIndex(line.Feature) || dependencies[owner].Contains(line.Feature)
            select $"{line.File}: {match.Value}"
        ).ToList();
        var allowed = DependencyRules
            .UpwardToolNames.SelectMany(rule => rule.Value, (rule, tool) => $"{rule.Key}: {tool}")
            .ToList();

        Expect.None(
            found.Except(allowed).Select(use => $"{use} is above this feature. Declare the fact on the tool instead.")
        );
        Expect.None(allowed.Except(found).Select(use => $"{use} no longer needs an exception."));
    }

    private static IEnumerable<Use> FindCompiledUses() =>
        from dependency in CodeGraph.Server
        let source = GetFeatureOfType(dependency.Source)
        let target = GetFeatureOfType(dependency.Target)
        where source is not null && target is not null
        select new Use(source, target, $"{dependency.Source} -> {dependency.Target}");

    // The compiler copies a constant's value, so only the source shows where it comes from.
    private static IEnumerable<Use> FindNamedUses() =>
        from line in Code
        from match in FeatureNamespace.Matches(line.Text)
        select new Use(line.Feature, match.Groups["feature"].Value.Replace('.', '/'), line.File);

    /// <summary>Returns one use for each pair of features in a cycle.</summary>
    private static IEnumerable<Use> FindUsesInCycles(List<Use> uses)
    {
        var dependencies = GetDependencies(uses);
        return uses.DistinctBy(use => (use.Source, use.Target))
            .Where(use => dependencies[use.Target].Contains(use.Source));
    }

    /// <summary>Returns the features that each feature uses, directly or through others.</summary>
    private static ILookup<string, string> GetDependencies(List<Use> uses)
    {
        var direct = uses.DistinctBy(use => (use.Source, use.Target)).ToLookup(use => use.Source, use => use.Target);
        return direct
            .SelectMany(targets => Follow(targets.Key), (targets, target) => (Source: targets.Key, Target: target))
            .ToLookup(pair => pair.Source, pair => pair.Target);

        HashSet<string> Follow(string source)
        {
            HashSet<string> reached = [];
            var pending = new Queue<string>([source]);
            while (pending.TryDequeue(out var feature))
            {
                foreach (var target in direct[feature].Where(reached.Add))
                {
                    pending.Enqueue(target);
                }
            }

            return reached;
        }
    }

    private static string? GetFeatureOfType(string fullName) =>
        SourceTypes.Find(fullName) is { } type ? Repository.GetFeature(type.File) : null;

    private static int GetProjectIndex(string feature) =>
        Array.FindIndex(Repository.ServerFolders, folder =>
            $"src/{feature}/".StartsWith($"{folder}/", StringComparison.Ordinal)
        );

    [GeneratedRegex(@"\bJarvis\.(?<feature>\w+\.\w+)[.;]")]
    private static partial Regex FeatureNamespace { get; }

    /// <summary>Words with underscores anywhere, and a single word only as a whole string.</summary>
    [GeneratedRegex("\\b[a-z]+(?:_[a-z]+)+\\b|(?<=\")[a-z]+(?=\")")]
    private static partial Regex ToolName { get; }
}
