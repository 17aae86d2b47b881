using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Finds what a tool result reports as wrong, unknown or inactive, by the names and values of its fields.</summary>
internal static partial class ProblemFinder
{
    /// <summary>The used share above which a storage or file system is pointed out to a model.</summary>
    public const double FullShare = 0.9;

    [Limit("Error lines that a model gets at the top of a long log")]
    private const int MaxLogLines = 10;

    private const string Problems = "Problems and unknowns:";
    private const string Inactive = "Inactive:";
    private const string Paging = "More rows exist:";

    private static readonly string[] Headings = [Problems, Inactive, Paging];

    private static readonly (string Used, string Total, string Subject)[] Capacities =
    [
        ("usedBytes", "totalBytes", ""),
        ("rootUsedBytes", "rootTotalBytes", "root file system "),
    ];

    private sealed record Finding(string Path, string Condition, string Label, string Heading = Problems);

    public static bool HasProblem(JsonElement row) => Find(row, "", "", "").Any(finding => finding.Heading is Problems);

    /// <summary>Names every problem and inactive row in few words. Rows with the same condition share a line.</summary>
    public static IReadOnlyList<string> Summarize(JsonElement result)
    {
        var findings = Find(result, "", "", "").ToLookup(finding => finding.Heading);
        return [.. Headings.SelectMany(heading => Describe(heading, findings[heading]))];
    }

    private static IEnumerable<string> Describe(string heading, IEnumerable<Finding> findings)
    {
        var lines = findings
            .GroupBy(finding => Join(", ", finding.Path, finding.Condition), finding => finding.Label)
            .Select(DescribeGroup)
            .ToList();
        return lines.Count == 0 ? lines : lines.Prepend(heading);
    }

    private static string DescribeGroup(IGrouping<string, string> labels)
    {
        var count = labels.Count();
        var subject = count > 1 ? string.Create(CultureInfo.InvariantCulture, $"{labels.Key} ({count})") : labels.Key;
        return $"- {Join(": ", subject, Join("; ", [.. labels.Distinct()]))}";
    }

    private static IEnumerable<Finding> Find(JsonElement value, string name, string path, string label) =>
        value.ValueKind switch
        {
            _ when ResultValues.IsNested(value) && ResultFields.ReportsProblem(name) => List(value, path, label),
            JsonValueKind.Object => FindInObject(value, path, label),
            JsonValueKind.Array => FindInList(value, name, path, label),
            _ => [],
        };

    /// <summary>Returns the entries of a field that holds only problems.</summary>
    private static IEnumerable<Finding> List(JsonElement value, string path, string label)
    {
        JsonElement[] entries = value.ValueKind is JsonValueKind.Array ? [.. value.EnumerateArray()] : [value];
        return from entry in entries
            where !ResultValues.IsEmpty(entry)
            let condition = entry.ValueKind is JsonValueKind.Object ? DescribeProblems(entry) : ""
            select new Finding(path, condition, Join(" / ", label, ResultValues.GetLabel(entry)));
    }

    private static IEnumerable<Finding> FindInList(JsonElement list, string name, string path, string label)
    {
        var inRows = list.EnumerateArray()
            .Where(row => row.ValueKind is JsonValueKind.Object)
            .SelectMany(row => FindInObject(row, path, Join(" / ", label, ResultValues.GetLabel(row))));
        return ResultFields.IsLog(name) ? inRows.Concat(FindInLog(list, path)) : inRows;
    }

    private static IEnumerable<Finding> FindInLog(JsonElement log, string path)
    {
        var errors = log.EnumerateArray()
            .Where(line => line.ValueKind is JsonValueKind.String)
            .Select(line => line.GetString()!)
            .Where(line => ErrorWord().IsMatch(line))
            .ToList();
        var condition =
            errors.Count > MaxLogLines
                ? string.Create(CultureInfo.InvariantCulture, $"the newest of {errors.Count} that mention an error")
                : "mentioning an error";
        return errors.TakeLast(MaxLogLines).Select(line => new Finding(path, condition, ResultValues.Shorten(line)));
    }

    private static IEnumerable<Finding> FindInObject(JsonElement value, string path, string label)
    {
        if (DescribeProblems(value) is { Length: > 0 } problems)
        {
            yield return new(path, problems, label);
        }
        else if (label.Length > 0 && DescribeInactivity(value) is { } inactivity)
        {
            yield return new(path, inactivity, label, Inactive);
        }

        foreach (
            var field in value.EnumerateObject().Where(field => ResultFields.IsPaging(field.Name) && IsProblem(field))
        )
        {
            yield return new(path, DescribeField(field), label, Paging);
        }

        foreach (var field in value.EnumerateObject().Where(field => ResultValues.IsNested(field.Value)))
        {
            var fieldPath = Join(".", path, ResultValues.Shorten(field.Name));
            foreach (var finding in Find(field.Value, field.Name, fieldPath, label))
            {
                yield return finding;
            }
        }
    }

    private static string DescribeProblems(JsonElement value)
    {
        var conditions = value
            .EnumerateObject()
            .Where(field => IsProblem(field) && !ResultFields.IsPaging(field.Name))
            .Select(DescribeField)
            .ToList();
        foreach (var (usedField, totalField, subject) in Capacities)
        {
            if (value.ReadNumber(totalField) is > 0 and var total && value.ReadNumber(usedField) is { } used)
            {
                conditions.Add(used > FullShare * total ? $"{subject}{DisplayFormat.Percent(used / total)} full" : "");
            }
        }

        return Join(", ", [.. conditions]);
    }

    private static string? DescribeInactivity(JsonElement value) =>
        value
            .EnumerateObject()
            .Where(field => !ResultValues.IsNested(field.Value))
            .Where(field => ResultFields.IsInactive(field.Name, field.Value.ToString()))
            .Select(DescribeField)
            .FirstOrDefault();

    private static string DescribeField(JsonProperty field)
    {
        var text =
            field.Value.ValueKind is JsonValueKind.Null ? "unknown" : ResultValues.Format(field.Name, field.Value);
        return ResultValues.Shorten($"{field.Name}={text}");
    }

    /// <summary>Whether a field with a single value reports a problem.</summary>
    public static bool IsProblem(JsonProperty field) =>
        field.Value.ValueKind switch
        {
            JsonValueKind.Null or JsonValueKind.False => ResultFields.IsRequirement(field.Name),
            JsonValueKind.True => ResultFields.ReportsProblem(field.Name),
            JsonValueKind.Number => field.Value.GetDouble() != 0 && ResultFields.ReportsProblem(field.Name),
            JsonValueKind.String => IsProblem(field.Name, field.Value.GetString()!),
            _ => false,
        };

    private static bool IsProblem(string name, string text)
    {
        if (text.Length == 0 || ResultFields.IsNormal(name, text) || ResultFields.IsInactive(name, text))
        {
            return false;
        }

        return ResultFields.ReportsProblem(name)
            || ResultFields.IsVerdict(name)
            || ResultFields.IsState(name) && text.All(c => char.IsAsciiLetter(c) || c is '-' or '_');
    }

    private static string Join(string separator, params string[] parts) =>
        string.Join(separator, parts.Where(part => part.Length > 0));

    [GeneratedRegex(
        @"\b(?:err(?:ors?)?|fail\w*|fatal|panic|crit\w*|denied|refused|killed|oom|segfault|timed out|unable|cannot)\b",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex ErrorWord();
}
