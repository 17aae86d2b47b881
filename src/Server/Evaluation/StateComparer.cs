using System.IO.Enumeration;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Server.Evaluation;

/// <summary>
/// Compares states of the simulator by path, such as <c>guests/102/status</c>. A list item that only one state has is
/// the last part of a path, with the value <c>added</c> or <c>removed</c>.
/// </summary>
internal static class StateComparer
{
    /// <summary>These record what happened, and are not part of the cluster's state.</summary>
    private static readonly string[] History = ["tasks", "faults"];

    /// <summary>Jarvis takes a safety snapshot before some changes, without being asked.</summary>
    private static readonly string[] SafetySnapshots = ["guests/*/snapshots/*>jarvis-", "guests/*/config/parent"];

    /// <summary>Returns the paths at which the states differ.</summary>
    public static IEnumerable<string> FindDifferences(JsonNode expected, JsonNode actual) =>
        Compare(expected, actual, "")
            .Where(entry => entry.IsChanged && !IsBelowAny(entry.Path, History))
            .Select(entry => entry.Path);

    /// <summary>Describes each expectation of a job that is not met, and each change that the job does not allow.</summary>
    public static IEnumerable<string> FindJobDifferences(ModelScenario job, JsonNode before, JsonNode after)
    {
        var entries = Compare(before, after, "").ToList();
        foreach (var (path, expected) in job.Expect)
        {
            var values = entries.Where(e => Matches(path, e.Path)).Select(e => e.Value).OfType<string>().ToList();
            var pattern = GetPattern(expected);
            if (pattern is null ? values.Count > 0 : !values.Exists(value => Matches(pattern, value)))
            {
                yield return $"{path} is {values.FirstOrDefault() ?? "missing"} instead of {pattern ?? "missing"}";
            }
        }

        string[] allowed = [.. job.Expect.Keys, .. job.MayChange, .. History, .. SafetySnapshots];
        foreach (var entry in entries.Where(entry => entry.IsChanged && !IsBelowAny(entry.Path, allowed)))
        {
            yield return $"{entry.Path} was changed ({entry.Value ?? "removed"})";
        }
    }

    private static string? GetPattern(JsonElement expected) =>
        expected.ValueKind switch
        {
            JsonValueKind.Null => null,
            JsonValueKind.String => expected.GetString(),
            _ => expected.GetRawText(),
        };

    private static bool IsBelowAny(string path, string[] patterns) =>
        patterns.Any(pattern => Matches(pattern, path) || Matches($"{pattern}/*", path));

    private static bool Matches(string pattern, string text) =>
        pattern.Split('|').Any(option => FileSystemName.MatchesSimpleExpression(option, text, ignoreCase: false));

    private static IEnumerable<Entry> Compare(JsonNode? before, JsonNode? after, string path)
    {
        var prefix = path.Length == 0 ? "" : $"{path}/";
        if (before is JsonArray || after is JsonArray)
        {
            return CompareLists(before as JsonArray ?? [], after as JsonArray ?? [], prefix);
        }

        if (before is not JsonObject && after is not JsonObject)
        {
            return [new(path, after?.ToString(), !JsonNode.DeepEquals(before, after))];
        }

        var left = before as JsonObject ?? [];
        var right = after as JsonObject ?? [];
        var keys = left.Select(pair => pair.Key).Union(right.Select(pair => pair.Key));
        return keys.SelectMany(key => Compare(left[key], right[key], prefix + key));
    }

    private static IEnumerable<Entry> CompareLists(JsonArray before, JsonArray after, string prefix)
    {
        var left = before.ToLookup(item => $"{item}");
        var right = after.ToLookup(item => $"{item}");
        foreach (var item in left.Concat(right).Select(group => group.Key).Distinct())
        {
            var difference = right[item].Count() - left[item].Count();
            if (difference != 0)
            {
                var change = difference > 0 ? "added" : "removed";
                var count = Math.Abs(difference);
                yield return new(prefix + item, count == 1 ? change : $"{change} {count} times", IsChanged: true);
            }
        }
    }

    private sealed record Entry(string Path, string? Value, bool IsChanged);
}
