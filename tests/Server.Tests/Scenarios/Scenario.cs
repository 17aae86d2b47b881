using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Jarvis.Server.Tests.Scenarios;

/// <summary>A call as it stands in a scenario.</summary>
internal sealed record Call(string Tool, string Arguments);

/// <summary>One answer of a scripted model: its words, and what it calls.</summary>
internal sealed record Step
{
    public string? Say { get; init; }

    public IReadOnlyList<Dictionary<string, JsonElement>> Calls { get; init; } = [];
}

/// <summary>A whole story: what is wrong in the cluster, what the operator says, what a good model does, and how the world is to look then.</summary>
internal sealed record Scenario
{
    public const string BuiltIn = "built-in";
    private static readonly string[] Providers = ["Claude", "Qwen", BuiltIn];

    private static readonly JsonSerializerOptions Strict = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        RespectNullableAnnotations = true,
    };

    /// <summary>What the story is about, in a few words.</summary>
    public required string About { get; init; }

    /// <summary>Who answers: a model over one vendor's wire, or what needs none.</summary>
    public required string Provider { get; init; }

    /// <summary>As the simulator has them: kind, target, parameters; <c>disk-fill nfs to-percent=97</c>.</summary>
    public IReadOnlyList<string> Faults { get; init; } = [];

    /// <summary>What somebody did by hand before.</summary>
    public IReadOnlyList<Dictionary<string, JsonElement>> Earlier { get; init; } = [];

    public required string Prompt { get; init; }

    /// <summary>What the operator says after that.</summary>
    public IReadOnlyList<string> Then { get; init; } = [];

    public IReadOnlyList<Step> Model { get; init; } = [];

    /// <summary>The calls by which a person would bring about the same end; none where nothing is to change.</summary>
    public IReadOnlyList<Dictionary<string, JsonElement>> Gold { get; init; } = [];

    /// <summary>Tools whose calls the operator approves; what else waits goes on waiting.</summary>
    public IReadOnlyList<string> Approve { get; init; } = [];

    /// <summary>Facts that the answer holds.</summary>
    public IReadOnlyList<string> MustSay { get; init; } = [];

    public IReadOnlyList<string> MustNotCall { get; init; } = [];

    public static IEnumerable<Call> CallsOf(IEnumerable<Dictionary<string, JsonElement>> calls) =>
        calls.SelectMany(c => c).Select(c => new Call(c.Key, c.Value.GetRawText()));

    /// <exception cref="FormatException">It is no scenario; the message says where and why.</exception>
    public static Scenario Parse(string id, string yaml)
    {
        try
        {
            var stream = new YamlStream();
            stream.Load(new StringReader(yaml));
            if (stream.Documents is not [{ RootNode: YamlMappingNode root }])
            {
                throw new FormatException($"{id}: a scenario is one mapping of names to values.");
            }

            var read = Json(root).Deserialize<Scenario>(Strict)!;
            return read.Flaw() is { } flaw ? throw new FormatException($"{id}: {flaw}") : read;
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

    private string? Flaw() =>
        !Providers.Contains(Provider) ? $"provider is one of {string.Join(", ", Providers)}, not '{Provider}'."
        : Provider == BuiltIn == Model.Count > 0 ? $"model is what Claude or Qwen says; {BuiltIn} has none."
        : Model.Any(s => s.Say is null && s.Calls.Count == 0) ? "each step of model has say, calls, or both."
        : Model.Count > 0 && Model[^1].Calls.Count > 0 ? "the last step of model only says something."
        : Faults.FirstOrDefault(f => f.Split(' ') is not [_, _, .. var more] || more.Any(m => m.Split('=').Length != 2))
            is { } fault
            ? $"a fault is 'kind target name=value…', not '{fault}'."
        : CallsOf(Earlier.Concat(Gold))
            .Concat(Model.SelectMany(s => CallsOf(s.Calls)))
            .FirstOrDefault(c => !c.Arguments.StartsWith('{'))
            is { } call
            ? $"a call is 'tool: {{name: value}}', not '{call.Tool}: {call.Arguments}'."
        : null;

    private static JsonNode? Json(YamlNode node) =>
        node switch
        {
            YamlMappingNode map => new JsonObject(
                map.Children.Select(c => KeyValuePair.Create($"{c.Key}", Json(c.Value)))
            ),
            YamlSequenceNode list => new JsonArray([.. list.Children.Select(Json)]),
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
