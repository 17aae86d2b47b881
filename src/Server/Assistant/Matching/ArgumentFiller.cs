using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Calls;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.LanguageModels.ToolResults;

namespace Jarvis.Server.Assistant.Matching;

/// <summary>The arguments that a message gives for a tool.</summary>
/// <param name="Values">The arguments, which may be incomplete.</param>
/// <param name="Missing">The required parameters without a value.</param>
/// <param name="Targets">The names that became arguments.</param>
/// <param name="UsedTokens">The indexes of the other tokens that became arguments.</param>
internal sealed record FilledArguments(
    JsonObject Values,
    IReadOnlyList<ToolParameter> Missing,
    IReadOnlyList<Mention> Targets,
    IReadOnlySet<int> UsedTokens
);

/// <summary>Fills a tool's arguments from a message, using only what its parameters declare. Use one instance per tool.</summary>
internal sealed class ArgumentFiller(MatchRequest request, CapabilityVocabulary vocabulary)
{
    private readonly List<Mention> _targets = [];
    private readonly HashSet<int> _used = [];

    public FilledArguments Fill(List<ToolParameter> parameters)
    {
        var values = FillObject(parameters);
        var clusters = request.Message.Clusters;
        if (
            parameters.Find(p => p.Kind is ParameterKind.Cluster) is { } parameter
            && (clusters.Count > 1 || parameter.IsRequired)
            && FindCluster() is { } cluster
        )
        {
            values[parameter.Name] = cluster;
        }

        return new(values, parameters.FindAll(p => p.IsRequired && !values.ContainsKey(p.Name)), _targets, _used);
    }

    private JsonObject FillObject(List<ToolParameter> parameters)
    {
        var quantities = new QuantityReader(request, _used);
        var texts = new TextValueReader(request, vocabulary, _used);
        var found = new Dictionary<string, JsonNode>(StringComparer.Ordinal);
        // A destination goes first, so that the node in "to pve2" is not taken for the source.
        Fill(parameters.OrderByDescending(IsDestination), FindTargets);
        Fill(parameters, p => p.Type is "string" && p.Item.ReadElement("enum") is null ? texts.FindMarked(p) : null);
        Fill(parameters, p => p.Type is "integer" or "number" ? quantities.FindLabelled(p) : null);
        Fill(parameters, p => p.Type is "integer" or "number" ? quantities.FindByUnit(p) : null);
        Fill(parameters, p => p.Type is "boolean" ? FindFlag(p) : FindEnumValue(p));
        Fill(parameters, p => p.Type is "object" && found.Count <= 1 ? FindObject(p) : null);
        Fill(parameters, p => p.Type is "integer" or "number" ? quantities.FindUnlabelled(p, parameters) : null);
        Fill(parameters, p => p.Type is "string" && p.Item.ReadElement("enum") is null ? texts.FindRemaining(p) : null);
        return new(
            parameters
                .Where(p => found.TryGetValue(p.Name, out var value) && $"{value}" != p.Schema.ReadString("default"))
                .Select(p => KeyValuePair.Create(p.Name, (JsonNode?)found[p.Name]))
        );

        void Fill(IEnumerable<ToolParameter> candidates, Func<ToolParameter, JsonNode?> find)
        {
            foreach (var parameter in candidates.Where(p => !found.ContainsKey(p.Name)))
            {
                var isApplicable = parameter.Kind is ParameterKind.Other || find == FindTargets;
                if (isApplicable && find(parameter) is { } value)
                {
                    found[parameter.Name] = parameter.IsList && value is not JsonArray ? new JsonArray(value) : value;
                }
            }
        }
    }

    private static bool IsDestination(ToolParameter parameter) => parameter.Words is ["target", _, ..];

    private JsonObject? FindObject(ToolParameter parameter) =>
        !parameter.IsList && FillObject(parameter.ListMembers()) is { Count: > 0 } value ? value : null;

    private JsonNode? FindTargets(ToolParameter parameter)
    {
        var matches = request
            .Mentions.Where(m => m.Or.Count == 0 && !_targets.Contains(m))
            .Where(m => !IsDestination(parameter) || IsAfterTo(m))
            .Select(m => (Mention: m, Value: ToValue(parameter, m)))
            .Where(m => m.Value is not null)
            .Take(parameter.IsList ? int.MaxValue : 1)
            .ToList();
        _targets.AddRange(matches.Select(m => m.Mention));
        return parameter.IsList && matches.Count > 0
            ? new JsonArray([.. matches.Select(m => m.Value)])
            : matches.FirstOrDefault().Value;
    }

    private bool IsAfterTo(Mention mention) =>
        request.Message.Tokenized.Words.Take(mention.At).LastOrDefault(w => w is not ("node" or "host" or "the"))
            is "to"
                or "onto"
        || request.Mentions.Any(m => m.Guest is not null);

    private JsonNode? ToValue(ToolParameter parameter, Mention mention) =>
        (parameter.Kind, mention) switch
        {
            (ParameterKind.Guest, { Guest: { } guest }) when parameter.Type is "integer" => guest.Vmid,
            (ParameterKind.Guest, { Guest: not null }) => TargetArguments.ForGuest(mention, request.Message.Clusters)[
                "guest"
            ]!.DeepClone(),
            (ParameterKind.Node, _) => mention.Node?.Name,
            (ParameterKind.Storage, _) => mention.Storage?.Name,
            (ParameterKind.Resource, _) => (
                mention.Guest?.Ref ?? mention.Node?.Ref ?? mention.Storage?.Ref
            )?.ToString(),
            _ when parameter.Name is "tag" => mention.Tag,
            _ when parameter.Name is "pool" => mention.Pool,
            _ => null,
        };

    private string? FindCluster()
    {
        var clusters = request.Message.Clusters;
        return _targets.FirstOrDefault()?.Cluster
            ?? clusters
                .FirstOrDefault(c =>
                    clusters.Count == 1 || ClusterMention.Find(request.Message.Tokenized, c, clusters) is not null
                )
                ?.Key;
    }

    // A flag is set by the words of its name, as in "show hidden files".
    private JsonNode? FindFlag(ToolParameter parameter)
    {
        var lexicon = request.Message.Lexicon;
        if (lexicon.Mark(request.Tokens, $"value.no-{parameter.Name}") is { Count: > 0 } marked)
        {
            _used.UnionWith(marked);
            return false;
        }

        var words = parameter.Words.Where(w => w is not ("only" or "with" or "if" or "show")).ToList();
        var isSet = parameter.Schema.ReadBoolean("default") is not true && !words.TrueForAll(vocabulary.IsInName);
        if (!isSet || !FindWords(words, $"value.{parameter.Name}"))
        {
            return null;
        }

        var switchOff = lexicon.Mark(request.Tokens, "match.switch-off");
        _used.UnionWith(switchOff);
        return switchOff.Count == 0;
    }

    private JsonNode? FindEnumValue(ToolParameter parameter)
    {
        var values = parameter.Schema.ReadRows("enum").Select(v => v.GetString() ?? "").ToList();
        // The tool recognizes the operating system by the name of the ISO image.
        if (parameter.Name is "os_type" && values.Contains("auto"))
        {
            return "auto";
        }

        var value = values.Contains("week") ? QuantityParser.ParseMetricRange(request.Message.Corrected) : null;
        // "Disk write" is more specific than "disk", and "outgoing traffic" than "traffic".
        value ??= values
            .OrderByDescending(v => v.Count(c => c == '_'))
            .ThenByDescending(v => v.EndsWith("_out", StringComparison.Ordinal))
            .FirstOrDefault(v => !vocabulary.IsInName(v) && FindWords(v.Split('_'), $"value.{v}"));
        return values.Contains(value ?? "") ? value : null;
    }

    /// <summary>Whether the message has all the words, or a synonym from the section of the lexicon.</summary>
    private bool FindWords(IReadOnlyList<string> words, string synonyms)
    {
        var stems = request.Tokens.Select(t => t.Name is null ? CapabilityVocabulary.Stem(t.Text) : "").ToList();
        var indexes = words.Select(w => stems.IndexOf(CapabilityVocabulary.Stem(w))).ToList();
        if (indexes.Contains(-1))
        {
            indexes = [.. request.Message.Lexicon.Mark(request.Tokens, synonyms)];
        }

        if (indexes.Count == 0 || indexes.Exists(_used.Contains))
        {
            return false;
        }

        _used.UnionWith(indexes);
        return true;
    }
}
