using System.Text.RegularExpressions;

namespace Jarvis.Architecture;

/// <summary>Checks the layout of projects, features, namespaces and tests that ARCHITECTURE.md describes.</summary>
public sealed partial class ProjectTests
{
    private const string ServerTests = "tests/Server.Tests";

    private static readonly string[] Libraries = ["src/Gate/Safety", "src/Proxmox", "src/Simulator"];

    /// <summary>Folder => its namespace. These libraries keep their public namespaces in subfolders.</summary>
    private static readonly Dictionary<string, string> FixedNamespaces = new()
    {
        ["src/Proxmox"] = "Jarvis.Proxmox",
        ["src/Proxmox/Wire"] = "Jarvis.Proxmox.Wire",
        ["src/Gate/Safety"] = "Jarvis.Safety",
    };

    /// <summary>The folders of the server's tests that belong to no single feature.</summary>
    private static readonly string[] OtherTestFolders =
    [
        "Access",
        "Compatibility",
        "Consistency",
        "Installer",
        "Packaging",
        "RealPrograms",
        "World",
    ];

    private static readonly string[] Features =
    [
        .. Repository.ServerCode().Select(Repository.GetFeature).OfType<string>().Distinct(),
    ];

    [Fact]
    public void The_server_searches_the_assembly_of_every_project() =>
        Assert.Equal(
            Repository.Files("src", ".csproj").Select(GetFolder).Except(Libraries).Order(StringComparer.Ordinal),
            Repository.ServerFolders.Order(StringComparer.Ordinal)
        );

    // A file outside the projects would be left out without a compiler error.
    [Fact]
    public void Every_source_file_belongs_to_a_project()
    {
        string[] folders = [.. Repository.ServerFolders, .. Libraries, "src/Shared"];

        Expect.None(Repository.CSharp("src").Where(file => !folders.Any(folder => IsBelow(file, folder))));
    }

    [Fact]
    public void A_project_references_only_those_before_it() =>
        Expect.None(
            from project in Repository.ServerFolders.Index()
            from reference in ReadReferences(project.Item)
            where !Libraries.Concat(Repository.ServerFolders.Take(project.Index)).Contains(reference)
            select $"{project.Item} -> {reference}"
        );

    [Fact]
    public void Libraries_reference_no_project() => Expect.None(Libraries.SelectMany(ReadReferences));

    [Fact]
    public void The_architecture_page_lists_the_projects_in_order_with_their_features()
    {
        List<string> projects = [];
        List<string> features = [];
        foreach (Match row in LayoutRow.Matches(Repository.Text("ARCHITECTURE.md")))
        {
            if (row.Groups["project"].Success)
            {
                projects.Add(row.Groups["project"].Value);
            }

            var names = row.Groups["feature"].Captures.Select(feature => $"{projects[^1]}/{feature.Value}");
            features.AddRange(names.DefaultIfEmpty(projects[^1]));
        }

        Assert.Equal(Repository.ServerFolders, projects.Select(project => $"src/{project}"));
        Assert.Equal(Features.Order(StringComparer.Ordinal), features.Order(StringComparer.Ordinal));
    }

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

    // In one namespace, the compiler allows it only for the parts of a type and for its generic variants.
    [Fact]
    public void No_two_types_have_the_same_name() =>
        Expect.None(
            from type in SourceTypes.All.DistinctBy(type => type.FullName)
            group type.File by type.Name into files
            where files.Count() > 1
            select $"{files.Key}: {string.Join(", ", files)}"
        );

    [Fact]
    public void The_folders_of_the_server_tests_mirror_the_projects_and_features()
    {
        var mirrored = Features.Concat(Repository.ServerFolders.Select(folder => folder["src/".Length..])).ToList();
        var others =
            from file in Repository.CSharp(ServerTests)
            let folders = GetFolder(file).Split('/')[2..]
            where folders.Length > 0 && !mirrored.Contains(string.Join('/', folders.Take(2)))
            select OtherTestFolders.Contains(folders[0]) ? folders[0] : string.Join('/', folders.Take(2));

        Assert.Equal(OtherTestFolders, others.Distinct().Order(StringComparer.Ordinal));
    }

    /// <summary>Returns the folders of the projects that the project in a folder references.</summary>
    private static IEnumerable<string> ReadReferences(string folder) =>
        from match in ProjectReference.Matches(Repository.Text(Repository.Files(folder, ".csproj").Single()))
        select GetFolder(Repository.RelativePath(Repository.FullPath($"{folder}/{match.Groups["path"].Value}")));

    private static string GetExpectedNamespace(string file)
    {
        var fixedFolder = FixedNamespaces.Keys.Where(folder => IsBelow(file, folder)).MaxBy(folder => folder.Length);
        if (fixedFolder is not null)
        {
            return FixedNamespaces[fixedFolder];
        }

        var folders = GetFolder(file).Split('/');
        var parts = folders switch
        {
            ["src", ..] => folders.Skip(1).Take(2),
            ["tests", "Server.Tests", ..] => folders.Skip(1).Take(3),
            ["bench", ..] => folders.Skip(1).Prepend("Bench"),
            _ => folders.Skip(1),
        };
        return string.Join('.', parts.Prepend("Jarvis"));
    }

    private static string GetFolder(string file) => Path.GetDirectoryName(file)!;

    private static bool IsBelow(string file, string folder) => file.StartsWith($"{folder}/", StringComparison.Ordinal);

    [GeneratedRegex("""<ProjectReference\s[^>]*?Include="(?<path>[^"]+)""")]
    private static partial Regex ProjectReference { get; }

    /// <summary>A row with a project, features or both, and a description.</summary>
    [GeneratedRegex(
        @"^\|(?=[ |]*`)(?: `(?<project>[A-Z][\w/]*)`)? \|(?:,? `(?<feature>[A-Z]\w*)`)* \|[^|\n]+\|$",
        RegexOptions.Multiline
    )]
    private static partial Regex LayoutRow { get; }
}
