using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Jarvis.Bench.Scoring;

/// <summary>A scenario as input for <see cref="DiagnosisEngine"/>. Its ID has the form <c>GROUP/NAME</c>.</summary>
internal sealed record DiagnosisCase(
    string Id,
    string Target,
    FaultCase Fault,
    IReadOnlyList<ChangeEntry> Changes,
    ExpectedCause Expected
);

/// <summary>Reads the diagnosis scenarios that are embedded in the program.</summary>
internal static class DiagnosisScenarioReader
{
    private const string Prefix = "diagnosis/";

    /// <summary>Scenario times have no year. This reference puts all of them in one leap year.</summary>
    private static readonly DateTimeOffset MidYear = new(2024, 7, 2, 0, 0, 0, TimeSpan.Zero);

    private static readonly JsonSerializerOptions StrictJsonOptions = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        NumberHandling = JsonNumberHandling.AllowReadingFromString,
        RespectNullableAnnotations = true,
    };

    public static IReadOnlyList<string> Ids { get; } =
    [
        .. typeof(DiagnosisScenarioReader)
            .Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith(Prefix, StringComparison.Ordinal))
            .Select(name => name[Prefix.Length..])
            .Order(StringComparer.Ordinal),
    ];

    /// <param name="id">One of <see cref="Ids"/>.</param>
    public static DiagnosisCase Read(string id)
    {
        var stream = typeof(DiagnosisScenarioReader).Assembly.GetManifestResourceStream(Prefix + id)!;
        using var reader = new StreamReader(stream);
        return Parse(id, reader.ReadToEnd());
    }

    /// <exception cref="FormatException">The scenario is invalid. The message says where and why.</exception>
    public static DiagnosisCase Parse(string id, string yaml)
    {
        try
        {
            var stream = new YamlStream();
            stream.Load(new StringReader(yaml));
            return stream.Documents is [{ RootNode: YamlMappingNode root }]
                ? ToCase(id, ToJson(root).Deserialize<DiagnosisScenario>(StrictJsonOptions)!)
                : throw new FormatException("a scenario must be a single YAML mapping.");
        }
        catch (YamlException e)
        {
            throw new FormatException($"{id}, line {e.Start.Line}: {e.Message}", e);
        }
        catch (Exception e) when (e is JsonException or FormatException)
        {
            throw new FormatException($"{id}: {e.Message}", e);
        }
    }

    /// <exception cref="FormatException">The symptom is unknown, or the target is not in the facts.</exception>
    public static FaultCase Locate(
        FaultFacts facts,
        ErrorCatalog catalog,
        string target,
        string symptom,
        DateTimeOffset at
    )
    {
        var name = string.Concat(symptom.Where(character => character is not ('-' or '_')));
        if (!name.All(char.IsAsciiLetter) || !Enum.TryParse<Symptom>(name, ignoreCase: true, out var parsed))
        {
            throw new FormatException($"unknown symptom '{symptom}'.");
        }

        var exists = ResourceRef.Parse(target) switch
        {
            { Kind: ResourceKind.Cluster } => true,
            { Vmid: { } vmid } => facts.Guests.Any(guest => guest.Vmid == vmid),
            { NodeName: { } node } => facts.Nodes.Any(n => n.Name == node),
            { StorageParts.Name: { } storage } => facts.Storages.Any(s => s.Name == storage),
            _ => false,
        };
        return exists
            ? FaultLocator.Locate(facts, catalog, target, parsed, at)
            : throw new FormatException($"the target '{target}' is not in the scenario.");
    }

    private static DiagnosisCase ToCase(string id, DiagnosisScenario scenario)
    {
        if (!Causes.All.Append(ExpectedCause.None).Contains(scenario.Expect.Cause))
        {
            throw new FormatException($"unknown cause '{scenario.Expect.Cause}'.");
        }

        var facts = new FaultFacts
        {
            Quorate = scenario.Quorate,
            Nodes = [.. scenario.Nodes.Select(ToFacts)],
            Guests = [.. scenario.Guests.Select(guest => guest with { Cores = guest.Cores ?? 2 })],
            Apps = scenario.Apps,
            Recommendations =
            [
                .. scenario
                    .Recommendations.Select(recommendation =>
                        RecommendationFacts.Create(recommendation.Kind, recommendation.Summary, ParseTime(scenario.At))
                    )
                    .OfType<RecommendationFacts>(),
            ],
            HardwareAlerts = [.. scenario.HardwareAlerts.Select(ToFacts)],
            Storages = scenario.Storages,
            Tasks = [.. scenario.Tasks.Select(ToFacts)],
        };
        return new(
            id,
            scenario.Target,
            Locate(facts, new(), scenario.Target, scenario.Symptom, ParseTime(scenario.At)),
            [.. scenario.Changes.Select(ToEntry)],
            scenario.Expect
        );
    }

    private static NodeFacts ToFacts(ScenarioNode node) =>
        new()
        {
            Name = node.Name,
            Online = node.Online,
            IsReporting = node.Reporting,
            Cores = node.Cores,
            CpuPercent = node.CpuPercent,
            IoWaitPercent = node.IoWaitPercent,
            MemoryPercent = node.MemoryPercent,
            SwapPercent = node.SwapPercent,
            RootPercent = node.RootPercent,
            ClockOffset = TimeSpan.FromSeconds(node.ClockOffsetSeconds),
            StoppedServices = node.StoppedServices,
            Disks = node.Disks,
            ZfsPools = node.ZfsPools,
            ThinPools = node.ThinPools,
            Journal = JournalEntry.Parse(node.Name, SplitLines(node.Journal), MidYear),
        };

    private static HardwareAlertFacts ToFacts(ScenarioAlert alert) =>
        new(
            alert.Kind,
            alert.Summary,
            alert.Critical,
            ParseTime(alert.From),
            alert.Until is null ? null : ParseTime(alert.Until)
        );

    private static TaskFacts ToFacts(ScenarioTask task) =>
        new(task.Type, task.Node, task.Vmid, task.User, ParseTime(task.Started))
        {
            EndedAt = task.Ended is null ? null : ParseTime(task.Ended),
            Status = task.Status,
            Log = SplitLines(task.Log),
        };

    private static ChangeEntry ToEntry(ScenarioChange change)
    {
        var kind = change.Kind switch
        {
            "config" => ChangeEntryKind.GuestConfig,
            "network" => ChangeEntryKind.NetworkConfig,
            "storage" => ChangeEntryKind.StorageConfig,
            "packages" => ChangeEntryKind.PackageUpgrade,
            "migration" => ChangeEntryKind.Migration,
            "reboot" => ChangeEntryKind.Reboot,
            _ => throw new FormatException($"unknown kind of change '{change.Kind}'."),
        };
        var entry = new ChangeEntry("", kind, ParseTime(change.At), change.Summary)
        {
            User = change.User,
            Settings = ParseDiff(change.Diff),
        };
        return ResourceRef.Parse(change.Target) switch
        {
            { Vmid: { } vmid } => entry with { Vmid = vmid },
            { NodeName: { } node } => entry with { Node = node },
            { StorageParts.Name: { } storage } => entry with { Storage = storage },
            _ => throw new FormatException($"unknown target of a change '{change.Target}'."),
        };
    }

    /// <summary>Reads lines such as <c>-memory: 4096</c> and <c>+bridge-ports eno1</c>. The first word is the key.</summary>
    private static List<ChangedSetting> ParseDiff(string diff) =>
        [
            .. from line in SplitLines(diff)
            where line is ['-' or '+', _, ..]
            let parts = line[1..].Trim().Split([' ', '\t'], 2, StringSplitOptions.TrimEntries)
            group (Sign: line[0], Value: parts.ElementAtOrDefault(1) ?? "") by parts[0].TrimEnd(':') into values
            select new ChangedSetting(values.Key, Join(values, '-'), Join(values, '+')),
        ];

    private static string? Join(IEnumerable<(char Sign, string Value)> lines, char sign) =>
        lines.Where(line => line.Sign == sign).Select(line => line.Value).ToList() is [_, ..] values
            ? string.Join(' ', values)
            : null;

    private static string[] SplitLines(string text) => text.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    private static DateTimeOffset ParseTime(string text) =>
        JournalEntry.ParseTime(text, MidYear)
        ?? throw new FormatException($"'{text}' is not a time like 'Mar 14 03:12:40'.");

    /// <summary>Numbers stay text, so that a VMID is valid both as a number and as a mention.</summary>
    private static JsonNode? ToJson(YamlNode node) =>
        node switch
        {
            YamlMappingNode map => new JsonObject(
                map.Children.Select(child => KeyValuePair.Create($"{child.Key}", ToJson(child.Value)))
            ),
            YamlSequenceNode list => new JsonArray([.. list.Children.Select(ToJson)]),
            YamlScalarNode { Style: ScalarStyle.Plain, Value: null or "" or "null" or "~" } => null,
            YamlScalarNode { Style: ScalarStyle.Plain, Value: "true" or "false" } flag => flag.Value is "true",
            _ => $"{node}",
        };
}
