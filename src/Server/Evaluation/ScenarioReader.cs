using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Jarvis.Server.Evaluation;

/// <summary>Reads the YAML scenarios that are embedded in the program or stored in a folder.</summary>
internal static class ScenarioReader
{
    private const string Prefix = "scenario/";
    private const int MaxFileBytes = 64 * 1024;

    private static readonly string[] Providers = ["Claude", "Qwen", ModelScenario.BuiltIn];

    private static readonly JsonSerializerOptions StrictJsonOptions = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        RespectNullableAnnotations = true,
    };

    public static IReadOnlyList<string> Ids { get; } =
    [
        .. typeof(ScenarioReader)
            .Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith(Prefix, StringComparison.Ordinal))
            .Select(name => name[Prefix.Length..])
            .Order(StringComparer.Ordinal),
    ];

    /// <param name="id">One of <see cref="Ids"/>.</param>
    public static ModelScenario Read(string id) => Parse(id, EmbeddedText.Read(typeof(ScenarioReader), Prefix + id));

    /// <summary>Reads the embedded scenarios, or the <c>.yaml</c> files of a folder, by their IDs.</summary>
    /// <exception cref="FormatException">A file is unreadable or invalid. The message says which and why.</exception>
    public static SortedDictionary<string, ModelScenario> ReadAll(string? folder)
    {
        try
        {
            var scenarios = folder is null
                ? Ids.ToDictionary(id => id, Read)
                : new DirectoryInfo(folder).EnumerateFiles("*.yaml").ToDictionary(GetId, ReadFile);
            return new(scenarios, StringComparer.Ordinal);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new FormatException($"cannot read the scenarios in '{folder}': {e.Message}", e);
        }
    }

    /// <exception cref="FormatException">The scenario is invalid. The message says where and why.</exception>
    public static ModelScenario Parse(string id, string yaml)
    {
        try
        {
            var stream = new YamlStream();
            stream.Load(new StringReader(yaml));
            if (stream.Documents is not [{ RootNode: YamlMappingNode root }])
            {
                throw new FormatException($"{id}: a scenario must be a single YAML mapping.");
            }

            var scenario = ToJson(root).Deserialize<ModelScenario>(StrictJsonOptions)!;
            return Validate(scenario).FirstOrDefault() is { } error
                ? throw new FormatException($"{id}: {error}")
                : scenario;
        }
        catch (YamlException e)
        {
            throw new FormatException($"{id}, line {e.Start.Line}: {e.Message}", e);
        }
        catch (JsonException e)
        {
            throw new FormatException($"{id}: {e.Message}", e);
        }
    }

    private static string GetId(FileInfo file) => Path.GetFileNameWithoutExtension(file.Name);

    private static ModelScenario ReadFile(FileInfo file)
    {
        if (file.Length > MaxFileBytes)
        {
            throw new FormatException($"{GetId(file)}: a scenario must not exceed {MaxFileBytes / 1024} KiB.");
        }

        try
        {
            return Parse(GetId(file), TextFile.Read(file.FullName));
        }
        catch (TextEncodingException e)
        {
            throw new FormatException($"{GetId(file)}: {e.Message}", e);
        }
    }

    private static IEnumerable<string> Validate(ModelScenario scenario)
    {
        if (scenario.Provider is { } provider && !Providers.Contains(provider))
        {
            yield return $"'provider' must be one of {string.Join(", ", Providers)}, not '{provider}'.";
        }

        var needsScript = scenario.Provider is not (null or ModelScenario.BuiltIn);
        if (needsScript == (scenario.Model.Count == 0))
        {
            yield return "'model' is required for the providers Claude and Qwen, and not allowed otherwise.";
        }

        if (scenario.IsJob && scenario.Then.Count + scenario.Gold.Count + scenario.Approve.Count > 0)
        {
            yield return "a job, which has 'expect', must not have 'then', 'gold' or 'approve'.";
        }

        if (!scenario.IsJob && scenario.MayChange.Count + scenario.Deny.Count + scenario.MustFail.Count > 0)
        {
            yield return "'may_change', 'deny' and 'must_fail' need 'expect'.";
        }

        if (scenario.Model.Any(step => step.Say is null && step.Calls.Count == 0))
        {
            yield return "each step of 'model' must have 'say', 'calls' or both.";
        }

        if (scenario.Model is [.., { Calls.Count: > 0 }])
        {
            yield return "the last step of 'model' must not have 'calls'.";
        }

        foreach (var fault in scenario.Faults.Where(fault => ScenarioFault.Parse(fault) is null))
        {
            yield return $"a fault must have the form 'kind target name=value…', not '{fault}'.";
        }

        var calls = scenario.Earlier.Concat(scenario.Gold).Concat(scenario.Model.SelectMany(step => step.Calls));
        foreach (var call in ModelScenario.FlattenCalls(calls).Where(call => !call.Arguments.StartsWith('{')))
        {
            yield return $"a call must have the form 'tool: {{name: value}}', not '{call.Tool}: {call.Arguments}'.";
        }
    }

    private static JsonNode? ToJson(YamlNode node) =>
        node switch
        {
            YamlMappingNode map => new JsonObject(
                map.Children.Select(child => KeyValuePair.Create($"{child.Key}", ToJson(child.Value)))
            ),
            YamlSequenceNode list => new JsonArray([.. list.Children.Select(ToJson)]),
            YamlScalarNode { Style: ScalarStyle.Plain, Value: var plain } => plain switch
            {
                null or "" or "null" or "~" => null,
                "true" => true,
                "false" => false,
                _ => long.TryParse(plain, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
                    ? number
                    : plain,
            },
            _ => $"{node}",
        };
}
