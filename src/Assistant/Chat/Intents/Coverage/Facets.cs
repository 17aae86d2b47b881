using System.Text.Json.Nodes;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Returns the <c>lexicon.txt</c> sections (facets) whose words an intent accounts for. Used to detect words that the
/// parser ignored.
/// </summary>
internal static class Facets
{
    public const string Action = "action";
    public const string Hypothetical = "hypothetical";

    public static HashSet<string> FromIntent(Intent intent)
    {
        var facets = new HashSet<string>(intent.ExtraFacets, StringComparer.Ordinal) { "any" };
        switch (intent)
        {
            case Intent.ToolCalls { Action: not null } action:
                facets.Add(Action);
                facets.Add(action.IsExact ? "action.exact" : "action.offer");
                facets.UnionWith(action.Requests.SelectMany(FromCall));
                break;
            case Intent.Help:
                facets.UnionWith(["read", "help"]);
                break;
            case Intent.ToolCalls when !facets.Contains(Action):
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
}
