using System.Text.Json.Nodes;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Fills a tool's arguments from a message, using only what its parameters declare. Use one instance per tool.</summary>
internal sealed class ArgumentFiller
{
    private readonly MatchRequest _request;
    private readonly CapabilityVocabulary _vocabulary;
    private readonly Tool _tool;
    private readonly bool _isLookup;
    private readonly HashSet<int> _used = [];
    private readonly TargetReader _targets;
    private bool _usesPeriod;
    private bool _usesSelector;

    public ArgumentFiller(MatchRequest request, CapabilityVocabulary vocabulary, Tool tool)
    {
        _request = request;
        _vocabulary = vocabulary;
        _tool = tool;
        _isLookup = tool.Tier is Tier.Green && !tool.Sends;
        _targets = new(request, _used);
    }

    public FilledArguments Fill(List<ToolParameter> parameters)
    {
        var values = FillObject(parameters);
        // A read gets its clusters when its calls are listed.
        var needsCluster = !_isLookup && _request.Message.Clusters.Count > 1;
        if (
            parameters.Find(p => p.Kind is ParameterKind.Cluster && (needsCluster || p.IsRequired)) is { } parameter
            && FindCluster() is { } cluster
        )
        {
            values[parameter.Name] = cluster;
        }

        return new(
            values,
            parameters.FindAll(p => p.IsRequired && !values.ContainsKey(p.Name)),
            _targets.Targets,
            _used
        )
        {
            Bindings = _targets.Bindings,
            UsesPeriod = _usesPeriod,
            UsesSelector = _usesSelector,
        };
    }

    private JsonObject FillObject(List<ToolParameter> parameters)
    {
        var quantities = new QuantityReader(_request, _used);
        var texts = new TextValueReader(_request, _vocabulary, _used, _isLookup);
        var found = new Dictionary<string, JsonNode>(StringComparer.Ordinal);
        var others = parameters.FindAll(p => p.Kind is ParameterKind.Other);
        // A destination goes first, so that the node in "to pve2" is not taken for the source.
        Fill(parameters.OrderByDescending(TargetReader.IsDestination), FindTargets);
        Fill(parameters, FindSelector);
        Fill(others, p => p.IsText ? FindText(p, texts) : null);
        Fill(others, p => p.IsNumber ? quantities.FindLabelled(p) : null);
        Fill(others, p => p.IsNumber ? quantities.FindByUnit(p) : null);
        Fill(others, p => p.Type is "boolean" ? FindFlag(p) : FindEnumValue(p));
        Fill(others, p => p.Type is "object" && found.Count <= 1 ? FindObject(p) : null);
        Fill(others, p => p.IsNumber ? quantities.FindUnlabelled(p) : null);
        Fill(others, p => p.IsText ? texts.FindRemaining(p) : null);
        Fill(others, p =>
            _isLookup && p is { IsRequired: true, Name: "memory_mib" } ? _targets.FindMemoryOfGuest() : null
        );
        _usesPeriod |= parameters.Exists(p => p.IsPeriod && found.ContainsKey(p.Name));
        return new(
            parameters
                .Where(p =>
                    found.TryGetValue(p.Name, out var value)
                    && ((p.IsNumber && !_isLookup) || $"{value}" != p.Schema.ReadString("default"))
                )
                .Select(p => KeyValuePair.Create(p.Name, (JsonNode?)found[p.Name]))
        );

        void Fill(IEnumerable<ToolParameter> candidates, Func<ToolParameter, JsonNode?> find)
        {
            foreach (var parameter in candidates.Where(p => !found.ContainsKey(p.Name)))
            {
                if (find(parameter) is { } value)
                {
                    found[parameter.Name] = parameter.IsList && value is not JsonArray ? new JsonArray(value) : value;
                }
            }
        }
    }

    private JsonObject? FindObject(ToolParameter parameter) =>
        !parameter.IsList && FillObject(parameter.ListMembers()) is { Count: > 0 } value ? value : null;

    private JsonNode? FindTargets(ToolParameter parameter) =>
        _isLookup && !parameter.IsList ? _targets.FindAll(parameter) : _targets.FindUnambiguous(parameter);

    private JsonNode? FindSelector(ToolParameter parameter)
    {
        var isApplicable = _isLookup && _tool.AcceptsSelector && parameter is { Name: "guest", IsRequired: true };
        // A read whose examples are all about one guest can be slow, so it reads many only on request.
        var isMeant =
            _vocabulary.HasExampleWithout("{guest}") || _request.Message.Tokenized.HasAny("all", "every", "each");
        var selector = isApplicable && isMeant ? _targets.FindSelector() : null;
        _usesSelector |= selector is not null;
        return selector;
    }

    // A list of fields keeps the table of many guests narrow. The answer about one guest shows all fields.
    private JsonNode? FindText(ToolParameter parameter, TextValueReader texts) =>
        _isLookup && parameter is { IsList: true, IsRequired: false } && !_usesSelector
            ? null
            : texts.FindMarked(parameter);

    private string? FindCluster() =>
        _request.Message.Clusters is [var only]
            ? only.Key
            : _targets.Targets.FirstOrDefault()?.Cluster
                ?? _request.FirstMention?.Cluster
                ?? _request.Clusters.ElementAtOrDefault(0);

    // A flag is set by the words of its name, as in "show hidden files".
    private JsonNode? FindFlag(ToolParameter parameter)
    {
        if (_request.Mark($"value.no-{parameter.Name}") is { Count: > 0 } marked)
        {
            _used.UnionWith(marked);
            return false;
        }

        var words = parameter.Words.Where(w => w is not ("only" or "with" or "if" or "show")).ToList();
        var canBeSet = parameter.Schema.ReadBoolean("default") is not true && !words.TrueForAll(_vocabulary.IsInName);
        var indexes = canBeSet ? FindWords(parameter, words, $"value.{parameter.Name}") : [];
        if (indexes.Count == 0)
        {
            return null;
        }

        var switchOff = _request.Mark("match.switch-off");
        _used.UnionWith(indexes.Concat(switchOff));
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

        if (values.Contains("week") && new PeriodReader(_request.Message.Corrected.Words).GetMetricRange() is { } range)
        {
            return values.Contains(range) ? range : null;
        }

        var value = TakeEnumValue(parameter, values);
        if (!_isLookup || !parameter.IsRequired)
        {
            return value;
        }

        if (value is null)
        {
            // A storage has only one metric.
            var isStorage = _targets.Targets.Exists(name => name is { Guest: null, Storage: not null });
            return isStorage && values.Contains("disk") ? "disk" : null;
        }

        // "CPU and memory of web" takes two calls.
        if (_request.Message.Tokenized.HasAny("and") && TakeEnumValue(parameter, values) is { } second)
        {
            _targets.Bindings.Add(new(parameter.Name, value, null));
            _targets.Bindings.Add(new(parameter.Name, second, null));
        }

        return value;
    }

    /// <summary>The longest wording wins, as "not running" does over "running", and then the earliest.</summary>
    private string? TakeEnumValue(ToolParameter parameter, List<string> values)
    {
        var matches =
            from value in values
            where !_vocabulary.IsInName(value)
            let indexes = FindWords(parameter, value.Split('_'), $"value.{value}", $"value.{parameter.Name}.{value}")
            where indexes.Count > 0
            orderby indexes.Count descending, value.EndsWith("_out", StringComparison.Ordinal) descending, indexes.Min()
            select (Value: value, Indexes: indexes);
        if (matches.ToList() is not [var best, ..])
        {
            return null;
        }

        _used.UnionWith(best.Indexes);
        return best.Value;
    }

    /// <summary>Returns the unused tokens of the longest match: all the words, or a synonym from the lexicon.</summary>
    private IReadOnlyList<int> FindWords(ToolParameter parameter, IReadOnlyList<string> words, params string[] sections)
    {
        var stems = _request.Tokens.Select(t => t.Name is null ? CapabilityVocabulary.Stem(t.Text) : "").ToList();
        IReadOnlyList<int> literal = [.. words.Select(word => stems.IndexOf(CapabilityVocabulary.Stem(word)))];
        var excluded = _request.Mark($"not:value.{parameter.Name}");
        return sections
            .SelectMany(_request.Find)
            .Select(match => match.Marked)
            .Prepend(literal)
            .Where(indexes => indexes.All(index => index >= 0 && !_used.Contains(index) && !excluded.Contains(index)))
            .MaxBy(indexes => indexes.Count)
            ?? [];
    }
}
