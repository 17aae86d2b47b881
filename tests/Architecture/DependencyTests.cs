using System.Text.RegularExpressions;
using static Jarvis.Architecture.DependencyRules;

namespace Jarvis.Architecture;

/// <summary>Enforces the dependency rules of ARCHITECTURE.md, which are listed in <see cref="DependencyRules"/>.</summary>
public sealed partial class DependencyTests
{
    private const string Root = "Jarvis.Server.";

    private static readonly IReadOnlyList<Dependency> Dependencies = CodeGraph.Read(Assemblies.Server);

    private static readonly IReadOnlyList<(string Source, string Target, Dependency Dependency)> ModuleDependencies =
    [
        .. from dependency in Dependencies
        where dependency.Target.StartsWith(Root, StringComparison.Ordinal)
        let source = GetModule(dependency.Source)
        let target = GetModule(dependency.Target)
        where source is not null && target is not null && source != target
        select (source, target, dependency),
    ];

    [Fact]
    public void Every_server_namespace_has_a_dependency_rule() =>
        Expect.None(
            from module in Assemblies.Server.GetTypes().Select(t => GetModule($"{t.Namespace}.Type")).Distinct()
            where module is not null && !AllowedDependencies.ContainsKey(module)
            select $"{module} is not in DependencyRules.AllowedDependencies"
        );

    [Fact]
    public void Modules_use_only_their_allowed_dependencies() =>
        Expect.None(
            from use in ModuleDependencies
            where !SharedModules.Contains(use.Target)
            where !AllowedDependencies.GetValueOrDefault(use.Source, []).Contains(use.Target)
            where
                !AllowedTypes
                    .GetValueOrDefault(use.Source, [])
                    .Any(type => use.Dependency.Target == $"Jarvis.Server.{type}")
            select Describe(use.Dependency)
        );

    [Fact]
    public void No_module_uses_the_upper_layer() =>
        Expect.None(
            from use in ModuleDependencies
            where UpperLayer.Contains(use.Target)
            select Describe(use.Dependency)
        );

    [Fact]
    public void External_libraries_are_used_only_by_the_allowed_modules() =>
        Expect.None(
            from rule in LibraryUsers
            from dependency in FindUses(rule.Key)
            let source = GetModule(dependency.Source)
            where source is not null && !rule.Value.Contains(source)
            where !SharedLibraryTypes.Contains(dependency.Target)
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

    [Fact]
    public void Only_the_demo_references_the_simulator() =>
        Expect.None(
            from dependency in FindUses("Jarvis.Simulator")
            where GetModule(dependency.Source) != "Demo"
            select Describe(dependency)
        );

    [Theory]
    [InlineData("src/Proxmox/Proxmox.csproj")]
    [InlineData("src/Safety/Safety.csproj")]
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
    [InlineData("Jarvis.Server.Product", null)]
    [InlineData("Jarvis.Server.Hosts.Ssh.Example", "Hosts")]
    [InlineData("Jarvis.Server.Hosts.Terminals.Example", "Hosts.Terminals")]
    [InlineData("Jarvis.Server.Hosts.Hubs.Example", "Hubs")]
    [InlineData("Jarvis.Server.Hosts.Tools.Example", "Tools")]
    [InlineData("Jarvis.Server.Operations.Power.Example", "Tools")]
    [InlineData("Jarvis.Server.Unlisted.Example", "Unlisted")]
    public void A_type_belongs_to_the_module_of_its_namespace(string type, string? expected) =>
        Assert.Equal(expected, GetModule(type));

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

    /// <summary>Returns null for the composition root and for types outside the server.</summary>
    private static string? GetModule(string type)
    {
        if (!type.StartsWith(Root, StringComparison.Ordinal))
        {
            return null;
        }

        var name = type[Root.Length..];
        if (ModuleOverrides.TryGetValue(name, out var module))
        {
            return module;
        }

        var folders = name.Split('.')[..^1];
        return folders switch
        {
            [] => null,
            ["Operations", ..] or [_, "Tools", ..] => "Tools",
            [_, "Hubs", ..] => "Hubs",
            _ => AllowedDependencies.Keys.Where(key => IsInNamespace(name, key)).MaxBy(key => key.Length) ?? folders[0],
        };
    }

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

    [GeneratedRegex("<ProjectReference")]
    private static partial Regex ProjectReference { get; }
}
