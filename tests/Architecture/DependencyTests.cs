using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Extensions.Hosting;
using static Jarvis.Architecture.DependencyRules;

namespace Jarvis.Architecture;

/// <summary>Enforces the dependency rules of ARCHITECTURE.md, which are listed in <see cref="DependencyRules"/>.</summary>
public sealed partial class DependencyTests
{
    private const string Root = "Jarvis.Server.";

    private static readonly IReadOnlyList<Dependency> Dependencies =
    [
        .. ServerAssemblies.All.SelectMany(CodeGraph.Read),
    ];

    [Fact]
    public void Every_server_folder_is_in_one_layer() =>
        Assert.Equal(
            Repository
                .CSharp("src/Server")
                .Select(file => file.Split('/'))
                .Where(parts => parts.Length > 3)
                .Select(parts => parts[2])
                .Distinct()
                .Order(),
            Layers.SelectMany(layer => layer).Order()
        );

    [Fact]
    public void The_architecture_page_shows_the_layers() =>
        Assert.Equal(
            Layers.Reverse().Select(layer => string.Join(", ", layer)),
            LayerRow
                .Matches(Repository.Text("ARCHITECTURE.md"))
                .GroupBy(row => row.Groups["layer"].Value, row => row.Groups["folder"].Value)
                .Select(layer => string.Join(", ", layer))
        );

    [Fact]
    public void A_folder_uses_only_lower_layers() =>
        Expect.None(
            from dependency in Dependencies
            let source = GetFolder(dependency.Source)
            let target = GetFolder(dependency.Target)
            where source is not null && target is not null && source != target
            where GetLayer(target) >= GetLayer(source)
            select Describe(dependency)
        );

    // The compiler copies a constant's value, so only the source shows where it comes from.
    [Fact]
    public void A_folder_names_only_the_namespaces_of_lower_layers() =>
        Expect.None(
            from line in ReadFeatureCode()
            from match in FolderReference.Matches(line.Text)
            let target = match.Groups["folder"].Value
            where target != line.Folder && GetLayer(target) >= GetLayer(line.Folder)
            select $"{line.File}: {line.Text}"
        );

    [Fact]
    public void A_folder_names_only_the_tools_of_lower_layers()
    {
        var folderByTool = ToolCatalogueTests
            .Catalogue()
            .Tools.ToDictionary(tool => tool.Name, tool => GetFolder(tool.Toolset.FullName!)!);

        Expect.None(
            from line in ReadFeatureCode()
            from match in ToolName.Matches(line.Text)
            let target = folderByTool.GetValueOrDefault(match.Value)
            where target is not null && target != line.Folder && GetLayer(target) >= GetLayer(line.Folder)
            where !UpwardToolNames.GetValueOrDefault(line.File, []).Contains(match.Value)
            select $"{line.File}: {match.Value} belongs to {target}. Declare the fact on the tool instead."
        );
    }

    [Fact]
    public void Closed_features_are_not_used_from_outside() =>
        Expect.None(
            from rule in ClosedNamespaces
            from dependency in FindUses(Root + rule.Key)
            where GetFolder(dependency.Source) is not null && !IsListed(dependency.Source, [rule.Key, .. rule.Value])
            where !IsListed(dependency.Target, OpenTypes)
            select Describe(dependency)
        );

    [Fact]
    public void No_tool_class_uses_accounts_or_approvals() =>
        Expect.None(
            from dependency in Dependencies
            where IsListed(dependency.Target, ClosedToTools)
            where ToolDiscovery.ToolClasses.Any(type => type.FullName == dependency.Source)
            select Describe(dependency)
        );

    // Nothing works without the event log's writer, so its failure ends the process for the service manager to restart.
    [Fact]
    public void Every_background_service_but_the_event_log_is_a_worker() =>
        Assert.Equal(
            [typeof(EventLog), typeof(Worker)],
            ServerAssemblies
                .All.SelectMany(assembly => assembly.GetTypes())
                .Where(type => type.BaseType == typeof(BackgroundService))
                .OrderBy(type => type.Name)
        );

    [Fact]
    public void Only_event_consumers_subscribe_to_the_event_log() =>
        Expect.None(
            from file in Repository.CSharp("src/Server")
            where Repository.Text(file).Contains("vents.SubscribeAsync", StringComparison.Ordinal)
            where file != "src/Platform/Events/EventConsumer.cs"
            select file
        );

    // RegularExpressionAttribute throws if the process pauses for two seconds during a match.
    [Fact]
    public void Values_are_matched_with_PatternAttribute() =>
        Expect.None(
            from file in Repository.CSharp("src/Server")
            where Repository.Text(file).Contains("RegularExpression(", StringComparison.Ordinal)
            select file
        );

    [Fact]
    public void Only_the_alert_loops_use_the_reconciler() =>
        Assert.Equal(
            AlertReconcilerUsers.Select(type => Root + type),
            FindUses(Root + "Monitoring.Alerts.AlertReconciler").Select(d => d.Source).Order(StringComparer.Ordinal)
        );

    [Fact]
    public void Targets_are_built_and_parsed_only_by_ResourceRef() =>
        Expect.None(
            from file in Repository.CSharp("src/Server")
            // The second file builds the IDs of Proxmox's own resource tree.
            where Path.GetFileName(file) is not ("ResourceRef.cs" or "ProxmoxLinkApi.cs")
            from match in TargetLiteral.Matches(Repository.Text(file))
            select $"{file}: {match.Value}"
        );

    [Fact]
    public void External_libraries_are_used_only_where_they_are_allowed() =>
        Expect.None(
            from rule in LibraryUsers
            from dependency in FindUses(rule.Key)
            where GetFolder(dependency.Source) is not null && !IsListed(dependency.Source, rule.Value)
            select Describe(dependency)
        );

    [Fact]
    public void Only_persistence_and_the_stores_use_EF_Core() =>
        Expect.None(
            from dependency in FindUses("Microsoft.EntityFrameworkCore")
            where !IsListed(dependency.Source, EntityFrameworkUsers)
            let name = dependency.Source.Split('`')[0]
            where !StoreSuffixes.Any(suffix => name.EndsWith(suffix, StringComparison.Ordinal))
            select Describe(dependency)
        );

    [Fact]
    public void Only_the_storage_classes_use_SQLite() =>
        Expect.None(
            from dependency in FindUses("Microsoft.Data.Sqlite").Concat(FindUses("SQLitePCL"))
            where !IsListed(dependency.Source, SqliteUsers)
            select Describe(dependency)
        );

    [Fact]
    public void Each_vendor_client_is_used_only_by_its_adapter() =>
        Assert.All(VendorClientUsers, rule =>
            Assert.Equal(
                rule.Value.Select(type => Root + type),
                FindUses(rule.Key).Select(d => d.Source).Distinct().Order(StringComparer.Ordinal)
            )
        );

    [Theory]
    [InlineData("src/Proxmox/Proxmox.csproj")]
    [InlineData("src/Gate/Safety/Safety.csproj")]
    [InlineData("src/Simulator/Simulator.csproj")]
    public void Library_projects_have_no_project_references(string project) =>
        Assert.DoesNotMatch(ProjectReference, Repository.Text(project));

    [Fact]
    public void Namespaces_match_folders() =>
        Expect.None(
            from file in Repository.CSharp("src", "tests", "bench")
            let declared = Repository
                .Lines(file)
                .FirstOrDefault(line => line.StartsWith("namespace ", StringComparison.Ordinal))
            where declared is not null
            let expected = $"namespace {GetExpectedNamespace(file)};"
            where declared != expected
            select $"{file}: {declared} should be {expected}"
        );

    [Theory]
    [InlineData(typeof(Uri))]
    [InlineData(typeof(Version))]
    [InlineData(typeof(HttpRequestException))]
    [InlineData(typeof(ObsoleteAttribute))]
    [InlineData(typeof(TimeZoneInfo))]
    public void The_code_graph_includes_lambdas_async_methods_iterators_and_attributes(Type target) =>
        Assert.Contains(
            new Dependency(typeof(CodeGraphProbe).FullName!, target.FullName!),
            CodeGraph.Read(typeof(CodeGraphProbe).Assembly)
        );

    /// <summary>Returns the lines of the features' source files, except comments.</summary>
    private static IEnumerable<(string File, string Folder, string Text)> ReadFeatureCode() =>
        from file in Repository.CSharp("src/Server")
        let parts = file.Split('/')
        where parts.Length > 3
        from line in Repository.Lines(file)
        where !line.TrimStart().StartsWith("//", StringComparison.Ordinal)
        select (file, parts[2], line.Trim());

    /// <summary>Returns null for the composition root and for types outside the server.</summary>
    private static string? GetFolder(string type) =>
        type.Split('.') is ["Jarvis", "Server", var folder, _, ..] ? folder : null;

    private static int GetLayer(string folder) => Array.FindIndex(Layers, layer => layer.Contains(folder));

    private static string GetExpectedNamespace(string file)
    {
        var fixedPath = FixedNamespaces
            .Keys.Where(path => file == path || file.StartsWith(path + "/", StringComparison.Ordinal))
            .MaxBy(path => path.Length);
        if (fixedPath is not null)
        {
            return FixedNamespaces[fixedPath];
        }

        var folders = Path.GetDirectoryName(file)!.Split('/');
        return string.Join('.', folders.Skip(1).Prepend(folders[0] == "bench" ? "Jarvis.Bench" : "Jarvis"));
    }

    private static IEnumerable<Dependency> FindUses(string targetNamespace) =>
        Dependencies.Where(dependency => IsInNamespace(dependency.Target, targetNamespace));

    private static bool IsListed(string type, string[] namespacesAndTypes) =>
        Array.Exists(namespacesAndTypes, name => IsInNamespace(type, Root + name));

    private static string Describe(Dependency dependency) => $"{dependency.Source} -> {dependency.Target}";

    private static bool IsInNamespace(string type, string targetNamespace) =>
        type.StartsWith(targetNamespace, StringComparison.Ordinal)
        && (type.Length == targetNamespace.Length || type[targetNamespace.Length] == '.');

    [GeneratedRegex(@"\bJarvis\.Server\.(?<folder>\w+)[.;]")]
    private static partial Regex FolderReference { get; }

    /// <summary>Words with underscores anywhere, and a single word only as a whole string.</summary>
    [GeneratedRegex("\\b[a-z]+(?:_[a-z]+)+\\b|(?<=\")[a-z]+(?=\")")]
    private static partial Regex ToolName { get; }

    [GeneratedRegex("<ProjectReference")]
    private static partial Regex ProjectReference { get; }

    [GeneratedRegex(@"^\| (?<layer>\d+) \| `(?<folder>\w+)`", RegexOptions.Multiline)]
    private static partial Regex LayerRow { get; }

    [GeneratedRegex("\"(guest|node|storage)/[{\"]")]
    private static partial Regex TargetLiteral { get; }
}
