using System.Buffers;
using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Tags a log line by <see cref="TagDefinitions"/>. A user's entries have no effect, so they cannot hide a crash. The
/// patterns have no timeout, because a busy machine must not lose a tag; the length of a line is limited instead.
/// </summary>
internal static class LogTagger
{
    private static readonly (LogTag Tag, LinePattern Pattern)[] Patterns =
    [
        .. from definition in TagDefinitions.All
        from pattern in CreatePatterns(definition)
        select (definition.Tag, pattern),
    ];

    private static readonly SearchValues<string> Literals = SearchValues.Create(
        [.. Patterns.SelectMany(item => item.Pattern.Literals).Distinct()],
        StringComparison.OrdinalIgnoreCase
    );

    /// <param name="line">A line of a task log, or the <c>program: message</c> of a journal entry.</param>
    public static LogTags Tag(string line)
    {
        // One search rules out most lines.
        if (!line.AsSpan().ContainsAny(Literals))
        {
            return LogTags.None;
        }

        var text = LogText.Normalize(line);
        HashSet<LogTag> tags = [];
        Dictionary<string, string> values = [];
        foreach (var (tag, pattern) in Patterns)
        {
            if (!pattern.CanMatch(text) || pattern.Regex.Match(text) is not { Success: true } match)
            {
                continue;
            }

            tags.Add(tag);
            foreach (Group group in match.Groups)
            {
                if (group.Success && char.IsLetter(group.Name[0]))
                {
                    values.TryAdd(group.Name, group.Value);
                }
            }
        }

        return tags.Count == 0 ? LogTags.None : new(tags, values);
    }

    internal static IEnumerable<LinePattern> CreatePatterns(TagDefinition definition)
    {
        foreach (var id in definition.Errors)
        {
            var error = ErrorCatalog.BuiltIn.Entries.Single(entry => entry.Id == id);
            yield return new(error.Pattern.Text, Regex.InfiniteMatchTimeout);
        }

        foreach (var pattern in definition.Patterns)
        {
            yield return new(pattern, Regex.InfiniteMatchTimeout, definition.IgnoreCase);
        }
    }
}
