using System.Text.RegularExpressions;

namespace Jarvis.Architecture;

/// <summary>Enforces the dependency rules of ARCHITECTURE.md.</summary>
public sealed partial class DependencyTests
{
    // Feature => the features that it may use. Every feature may use the platform.
    private static readonly Dictionary<string, string[]> AllowedDependencies = new()
    {
        ["Hubs"] = ["Agent", "Auth", "Cluster", "Events", "Terminal", "Voice"],
        ["Voice"] = ["Agent", "Cluster", "Events", "Notifications", "Persistence"],
        ["Terminal"] = ["Auth", "Cluster", "Events", "Persistence", "Ssh"],
        ["Tools"] = ["Agent", "Cluster", "Events", "Memory", "Monitoring", "Notifications", "SmartHome", "Ssh"],
        ["Gate"] = ["Auth", "Cluster", "Events", "Persistence", "SmartHome", "ToolSchemas"],
        ["Mcp"] = ["Cluster", "Events", "ToolSchemas"],
        ["Agent"] = ["Cluster", "Events", "Memory", "Persistence", "ToolSchemas"],
        ["ToolSchemas"] = [],
        ["Memory"] = ["Persistence"],
        ["Monitoring"] = ["Agent", "Cluster", "Events", "Persistence"],
        ["Notifications"] = ["Cluster", "Events", "Persistence"],
        ["SmartHome"] = ["Cluster", "Events", "Persistence", "Ssh"],
        ["Cluster"] = ["Events", "Persistence", "Ssh"],
        ["Setup"] = ["Agent", "Auth", "Cluster", "Events", "Gate", "Monitoring", "Persistence"],
        ["Auth"] = ["Events", "Persistence"],
        ["Ssh"] = ["Events", "Persistence"],
        ["Events"] = ["Persistence"],
        ["Persistence"] = [],
        ["Hosting"] = [],
        ["Evaluation"] = ["Agent", "Auth", "Cluster", "Persistence"],
        ["Cli"] =
        [
            "Agent",
            "Auth",
            "Cluster",
            "Evaluation",
            "Events",
            "Gate",
            "Memory",
            "Monitoring",
            "Persistence",
            "Voice",
        ],
    };

    // External namespace => the features that may use it.
    private static readonly Dictionary<string, string[]> LibraryUsers = new()
    {
        ["Jarvis.Proxmox"] = ["Cluster", "Terminal", "Tools"],
        ["Jarvis.Safety"] =
        [
            "Agent",
            "Cli",
            "Evaluation",
            "Gate",
            "Mcp",
            "Memory",
            "Monitoring",
            "Notifications",
            "SmartHome",
            "Ssh",
            "Tools",
            "Voice",
        ],
        ["Jarvis.Simulator"] = ["Hosting"],
        ["Microsoft.AspNetCore.SignalR"] = ["Hubs"],
        ["MessagePack"] = ["Hubs"],
        ["ModelContextProtocol"] = ["Mcp"],
        ["Microsoft.Extensions.AI"] = ["Agent", "Mcp"],
        ["Microsoft.Data.Sqlite"] =
        [
            "Agent",
            "Auth",
            "Cli",
            "Cluster",
            "Events",
            "Memory",
            "Monitoring",
            "Notifications",
            "Persistence",
            "Setup",
            "SmartHome",
            "Ssh",
        ],
        ["Renci.SshNet"] = ["Ssh"],
        ["Microsoft.EntityFrameworkCore"] = [],
    };

    // Vendor client library => the only type that may use it. MQTT has one publisher and one subscriber.
    private static readonly Dictionary<string, string[]> VendorClientUsers = new()
    {
        ["Anthropic"] = ["Jarvis.Server.Assistant.Providers.ClaudeMessagesClient"],
        ["OpenAI"] = ["Jarvis.Server.Assistant.Providers.ChatCompletionsClient"],
        ["MailKit"] = ["Jarvis.Server.Notifications.Channels.EmailChannel"],
        ["MimeKit"] = ["Jarvis.Server.Notifications.Channels.EmailChannel"],
        ["MQTTnet"] =
        [
            "Jarvis.Server.Cameras.Frigate.FrigateMqttSubscriber",
            "Jarvis.Server.Notifications.Channels.MqttChannel",
        ],
        ["Lib.Net.Http.WebPush"] = ["Jarvis.Server.Notifications.Channels.BrowserPushChannel"],
    };

    private static readonly IReadOnlyList<Dependency> Dependencies = CodeGraph.Read(Assemblies.Server);

    [Fact]
    public void Every_server_folder_has_a_dependency_rule() =>
        Expect.None(
            from folder in Directory.EnumerateDirectories(Repository.FullPath("src/Server")).Select(Path.GetFileName)
            where
                folder is not ("bin" or "obj" or "Properties" or "wwwroot") && !AllowedDependencies.ContainsKey(folder!)
            select $"src/Server/{folder} is not in DependencyTests.AllowedDependencies"
        );

    [Fact]
    public void Features_use_only_their_allowed_dependencies() =>
        Expect.None(
            from dependency in Dependencies
            let source = GetFeature(dependency.Source)
            let target = GetFeature(dependency.Target)
            where source is not null && target is not null && source != target && target != "Hosting"
            where !AllowedDependencies.GetValueOrDefault(source, []).Contains(target)
            select $"{dependency.Source} -> {dependency.Target}"
        );

    [Fact]
    public void External_libraries_are_used_only_by_the_allowed_features() =>
        Expect.None(
            from dependency in Dependencies
            let source = GetFeature(dependency.Source)
            where source is not null
            from rule in LibraryUsers
            where IsInNamespace(dependency.Target, rule.Key) && !rule.Value.Contains(source)
            select $"{dependency.Source} -> {dependency.Target}"
        );

    [Fact]
    public void Each_vendor_client_is_used_only_by_its_adapter() =>
        Assert.All(VendorClientUsers, rule =>
            Assert.Equal(
                rule.Value,
                Dependencies
                    .Where(d => IsInNamespace(d.Target, rule.Key))
                    .Select(d => d.Source)
                    .Distinct()
                    .Order(StringComparer.Ordinal)
            )
        );

    [Fact]
    public void Only_the_demo_references_the_simulator() =>
        Expect.None(
            from dependency in Dependencies
            where IsInNamespace(dependency.Target, "Jarvis.Simulator")
            where !dependency.Source.StartsWith("Jarvis.Server.Demo.", StringComparison.Ordinal)
            select $"{dependency.Source} -> {dependency.Target}"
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
            let folders = Path.GetDirectoryName(file)!.Split('/')
            let expected = $"namespace Jarvis.{string.Join('.', folders.Skip(folders[0] == "bench" ? 0 : 1)).Replace("bench", "Bench", StringComparison.Ordinal)};"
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

    private static string? GetFeature(string type)
    {
        const string root = "Jarvis.Server.";
        return type.StartsWith(root, StringComparison.Ordinal) && type.IndexOf('.', root.Length) is var dot and > 0
            ? type[root.Length..dot]
            : null;
    }

    private static bool IsInNamespace(string type, string targetNamespace) =>
        type.StartsWith(targetNamespace, StringComparison.Ordinal)
        && (type.Length == targetNamespace.Length || type[targetNamespace.Length] == '.');

    [GeneratedRegex("<ProjectReference")]
    private static partial Regex ProjectReference { get; }
}
