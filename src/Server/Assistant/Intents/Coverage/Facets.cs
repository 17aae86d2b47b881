using System.Text.Json.Nodes;

namespace Jarvis.Server.Assistant.Intents.Coverage;

/// <summary>
/// Returns the <c>lexicon.txt</c> sections (facets) whose words an intent accounts for. Used to detect words that the
/// parser ignored.
/// </summary>
internal static class Facets
{
    public const string Action = "action";

    public static HashSet<string> FromIntent(Intent intent)
    {
        var facets = new HashSet<string>(intent.ExtraFacets, StringComparer.Ordinal) { "any" };
        switch (intent)
        {
            case Intent.Hypothetical hypothetical:
                facets.UnionWith(FromIntent(hypothetical.Proposal));
                facets.Add("hypothetical");
                break;
            case Intent.ToolCalls { Parts.Count: > 0 } combined:
                facets.UnionWith(combined.Parts.SelectMany(FromIntent));
                break;
            case Intent.ToolCalls { Action: not null } action:
                facets.Add(Action);
                facets.Add(action.IsExact ? "action.exact" : "action.offer");
                facets.UnionWith(action.Requests.SelectMany(FromCall));
                break;
            case Intent.ToolCalls read when !facets.Contains(Action):
                facets.Add("read");
                facets.UnionWith(FromRead(read));
                break;
            case Intent.Help:
                facets.UnionWith(["read", "help"]);
                break;
            case Intent.Unrecognized:
                facets.Add("read");
                break;
        }

        return facets;
    }

    public static string Format<T>(T value)
        where T : struct, Enum => value.ToString().ToLowerInvariant();

    private static IEnumerable<string> FromCall(ToolCallRequest call)
    {
        yield return call.Tool;
        foreach (var (name, value) in call.Arguments)
        {
            yield return $"{call.Tool}:{name}";
            if (value is JsonValue)
            {
                yield return $"{call.Tool}:{name}={value}";
            }
        }
    }

    private static List<string> FromRead(Intent.ToolCalls read)
    {
        // These answers are computed from the tool results, so the tools do not describe them.
        if (read.Topic is Topic.Capacity or Topic.GuestQuery)
        {
            return [];
        }

        var topic = Format(read.Topic);
        var focus = read.Focus;
        var first = read.Requests[0];
        List<string> facets = [$"{first.Tool}.{topic}", .. focus.Details.Select(d => $"{first.Tool}+{d}")];
        facets.AddRange(read.Topic is Topic.Slow ? [] : read.Requests.SelectMany(FromCall));
        if (first.Tool is "get_cluster_resources")
        {
            facets.Add($"{first.Arguments["type"]}.{topic}");
        }

        if (read.Topic is Topic.Ranking or Topic.Slow)
        {
            facets.Add($"measure.{Format(focus.Measure)}");
        }

        AddIf(read.Target is null, "unscoped");
        AddIf(focus.MaxResults is not null, "ranking.count");
        AddIf(focus.LowestFirst, "ranking.least");
        AddIf(focus.Threshold is { IsFraction: true }, "bound.share");
        AddIf(
            focus is { Threshold.IsFraction: false, Measure: Topic.Memory } && read.Topic is Topic.Ranking,
            "bound.size"
        );
        AddIf(focus.Period is not null, "period");
        return facets;

        void AddIf(bool applies, string facet)
        {
            if (applies)
            {
                facets.Add(facet);
            }
        }
    }
}
