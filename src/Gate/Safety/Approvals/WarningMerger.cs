using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>
/// Turns the warnings of all guests and steps of a plan into one list, in which nothing is said twice and the worst
/// comes first.
/// </summary>
/// <param name="guests">The guests that the texts can name.</param>
/// <param name="sanitize">Redacts and escapes a text.</param>
internal sealed partial class WarningMerger(IEnumerable<TargetState> guests, Func<string, string> sanitize)
{
    /// <summary>Stands for a guest's name. A sanitized text cannot contain it.</summary>
    private const string Placeholder = "\0";

    private readonly List<GuestName> _names =
    [
        .. guests
            .Where(state => state.Target.Kind is Kind.Guest)
            .Select(state => new GuestName(sanitize($"{state.Name} ({state.Target.Id})"), state.Node))
            .Distinct(),
    ];

    private sealed record GuestName(string Text, string? Node);

    /// <summary>A warning whose <c>Pattern</c> is its text without the guest that it is about.</summary>
    private sealed record Entry(PlanWarning Warning, string Text, string? Guest, string Pattern);

    public List<ShownWarning> Merge(IEnumerable<PlanWarning> warnings) =>
        [
            .. warnings
                .Select(CreateEntry)
                .GroupBy(entry => (entry.Warning.Uses?.Resource ?? entry.Pattern, entry.Warning.IsOmission))
                .Select(group => Combine([.. group]))
                .OrderByDescending(warning => warning.Severity)
                .ThenByDescending(warning => warning.IsDowntime),
        ];

    private Entry CreateEntry(PlanWarning warning)
    {
        var text = sanitize(warning.Text);
        var about = warning.About is null ? null : sanitize(warning.About);
        var guest = about is null
            ? _names
                .Where(name => text.Contains(name.Text, StringComparison.Ordinal))
                .MinBy(name => text.IndexOf(name.Text, StringComparison.Ordinal))
            : _names.Find(name => name.Text == about) ?? new(about, null);
        if (guest is null)
        {
            return new(warning, text, null, text);
        }

        if (!text.Contains(guest.Text, StringComparison.Ordinal) && warning.Uses is null)
        {
            text = $"{guest.Text}: {text}";
        }

        var pattern = GuestLocation()
            .Replace(text.Replace(guest.Text, Placeholder, StringComparison.Ordinal), match =>
                match.Groups["place"].Value == guest.Node ? Placeholder : match.Value
            );
        return new(warning, text, guest.Text, pattern);
    }

    /// <summary>Matches a whole name, because that of a storage or of another node can start with the node's.</summary>
    [GeneratedRegex(@"\x00 on (?<place>[\w\-]+(?:\.[\w\-]+)*)")]
    private static partial Regex GuestLocation();

    private ShownWarning Combine(List<Entry> entries)
    {
        var warnings = entries.ConvertAll(entry => entry.Warning);
        var worst = warnings.MaxBy(warning => warning.Severity)!;
        var total = warnings.Count > 1 ? Sum(warnings) : null;
        var severity = total?.Severity > worst.Severity ? total.Severity : worst.Severity;
        var steps = warnings.Select(warning => warning.Step).OfType<int>().Distinct().Order().ToList();
        var skipped = warnings.Select(warning => warning.Skipped?.Vmid).OfType<int>().Distinct().ToList();
        var text = total is null ? DescribeGuests(entries) : sanitize(total.Text);
        return new(DescribeSteps(steps) + text, severity, (total ?? worst).Cause)
        {
            IsDowntime = warnings.Exists(warning => warning.IsDowntime),
            IsOmission = worst.IsOmission,
            SkippedVmids = skipped.Count == 0 ? null : skipped,
            Step = steps.Count == 1 ? steps[0] : null,
            Steps = steps.Count > 1 ? steps : null,
        };
    }

    private static PlanWarning? Sum(List<PlanWarning> warnings) =>
        warnings[0].Uses is { } first
            ? (first with { Bytes = warnings.Sum(warning => warning.Uses?.Bytes ?? 0) }).Describe()
            : null;

    private string DescribeGuests(List<Entry> entries)
    {
        var first = entries[0];
        var names = entries.Select(entry => entry.Guest).OfType<string>().Distinct().ToList();
        if (names.Count < 2)
        {
            return first.Text;
        }

        var list = JoinWithAnd(names);
        if (first.Warning.Plural is { } plural)
        {
            return sanitize(plural).Replace("{0}", list, StringComparison.Ordinal);
        }

        // "Each of" keeps the verb of a sentence about one guest correct.
        var parts = first.Pattern.Split(Placeholder, 2);
        var startsSentence = parts[0].Length == 0 || parts[0].EndsWith(". ", StringComparison.Ordinal);
        var each = startsSentence ? "Each of" : "each of";
        var subject = parts[1].StartsWith(':') ? list : $"{each} {list}";
        var rest = parts[1]
            .Replace($". {Placeholder}", ". The guest", StringComparison.Ordinal)
            .Replace(Placeholder, "the guest", StringComparison.Ordinal);
        return parts[0] + subject + rest;
    }

    /// <summary>Returns a prefix such as "Step 2: " or "Steps 1–4 and 6: ". Empty if there are no steps.</summary>
    public static string DescribeSteps(IReadOnlyList<int> steps)
    {
        var ranges = steps
            .Index()
            .GroupBy(step => step.Item - step.Index, step => step.Item)
            .SelectMany(range =>
                range.Count() > 2 ? [$"{range.First()}–{range.Last()}"] : range.Select(step => $"{step}")
            );
        return steps.Count switch
        {
            0 => "",
            1 => $"Step {steps[0]}: ",
            _ => $"Steps {JoinWithAnd([.. ranges])}: ",
        };
    }

    private static string JoinWithAnd(List<string> items) =>
        items.Count == 1 ? items[0] : $"{string.Join(", ", items[..^1])} and {items[^1]}";
}
