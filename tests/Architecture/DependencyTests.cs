using System.Text.RegularExpressions;
using Jarvis.Architecture.Manual;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Extensions.Hosting;
using static Jarvis.Architecture.DependencyRules;

namespace Jarvis.Architecture;

/// <summary>Enforces the dependency rules of ARCHITECTURE.md, which are listed in <see cref="DependencyRules"/>.</summary>
public sealed partial class DependencyTests
{
    [Fact]
    public void Every_entry_of_the_tables_names_a_type_or_a_folder() =>
        Expect.None(
            SourceTypes.FindStale([
                .. ClosedFolders.SelectMany(rule => rule.Value.Prepend(rule.Key)),
                .. OpenTypes,
                .. ClosedToTools,
                .. LibraryUsers.Values.SelectMany(users => users),
                .. DapperUsers,
                .. SqliteUsers,
                .. Features.Entries,
            ])
        );

    [Fact]
    public void Closed_features_are_not_used_from_outside() =>
        Expect.None(
            from rule in ClosedFolders
            from dependency in CodeGraph.Server
            where IsListed(dependency.Target, [rule.Key])
            where IsRestricted(dependency.Source) && !IsListed(dependency.Source, [rule.Key, .. rule.Value])
            where !IsListed(dependency.Target, OpenTypes)
            select Describe(dependency)
        );

    [Fact]
    public void No_tool_class_uses_accounts_or_approvals() =>
        Expect.None(
            from dependency in CodeGraph.Server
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
            from file in Repository.ServerCode()
            where Repository.Text(file).Contains("vents.SubscribeAsync", StringComparison.Ordinal)
            where file != "src/Platform/Events/EventConsumer.cs"
            select file
        );

    // RegularExpressionAttribute throws if the process pauses for two seconds during a match.
    [Fact]
    public void Values_are_matched_with_PatternAttribute() =>
        Expect.None(
            from file in Repository.ServerCode()
            where Repository.Text(file).Contains("RegularExpression(", StringComparison.Ordinal)
            select file
        );

    [Fact]
    public void Only_the_alert_loops_use_the_reconciler() =>
        Assert.Equal(
            AlertReconcilerUsers.Select(SourceTypes.GetFullName).Order(StringComparer.Ordinal),
            FindUses(SourceTypes.GetFullName("AlertReconciler")).Select(d => d.Source).Order(StringComparer.Ordinal)
        );

    [Fact]
    public void Targets_are_built_and_parsed_only_by_ResourceRef() =>
        Expect.None(
            from file in Repository.ServerCode()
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
            where IsRestricted(dependency.Source) && !IsListed(dependency.Source, rule.Value)
            select Describe(dependency)
        );

    [Fact]
    public void The_UPS_monitor_does_not_use_Proxmox()
    {
        string[] folder = ["Maintenance/Power/Ups/"];

        Expect.None(SourceTypes.FindStale(folder));
        Expect.None(FindUses("Jarvis.Proxmox").Where(use => IsListed(use.Source, folder)).Select(Describe));
    }

    [Fact]
    public void Only_persistence_and_the_stores_run_SQL() =>
        Expect.None(
            from dependency in FindUses("Dapper")
            where IsRestricted(dependency.Source) && !IsListed(dependency.Source, DapperUsers)
            let name = dependency.Source.Split('`')[0]
            where !StoreSuffixes.Any(suffix => name.EndsWith(suffix, StringComparison.Ordinal))
            select Describe(dependency)
        );

    [Fact]
    public void Only_the_storage_classes_use_SQLite() =>
        Expect.None(
            from dependency in FindUses("Microsoft.Data.Sqlite").Concat(FindUses("SQLitePCL"))
            // Features pass the connection of a transaction on to their stores.
            where dependency.Target != "Microsoft.Data.Sqlite.SqliteConnection"
            where SourceTypes.Find(dependency.Source) is not null && !IsListed(dependency.Source, SqliteUsers)
            select Describe(dependency)
        );

    [Fact]
    public void Each_vendor_client_is_used_only_by_its_adapter() =>
        Assert.All(VendorClientUsers, rule =>
            Assert.Equal(
                rule.Value.Select(SourceTypes.GetFullName).Order(StringComparer.Ordinal),
                FindUses(rule.Key).Select(d => d.Source).Distinct().Order(StringComparer.Ordinal)
            )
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

    /// <summary>False for generated types, and for the files at the root of the program, which compose all features.</summary>
    private static bool IsRestricted(string type) => SourceTypes.Find(type) is { Namespace: not "Jarvis.Server" };

    private static IEnumerable<Dependency> FindUses(string targetNamespace) =>
        CodeGraph.Server.Where(dependency => IsInNamespace(dependency.Target, targetNamespace));

    private static bool IsListed(string type, string[] foldersAndTypes) =>
        SourceTypes.Find(type) is { } source && Array.Exists(foldersAndTypes, source.Matches);

    private static string Describe(Dependency dependency) => $"{dependency.Source} -> {dependency.Target}";

    private static bool IsInNamespace(string type, string targetNamespace) =>
        type.StartsWith(targetNamespace, StringComparison.Ordinal)
        && (type.Length == targetNamespace.Length || type[targetNamespace.Length] == '.');

    [GeneratedRegex("\"(guest|node|storage)/[{\"]")]
    private static partial Regex TargetLiteral { get; }
}
