using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>Replaces <c>{name}</c> in the texts and the fix of an entry with what its patterns captured.</summary>
internal sealed partial class EntryTemplates
{
    /// <summary>In a command, stands for the failed task's guest unless the pattern has a group of that name.</summary>
    public const string Vmid = "{vmid}";

    private const string Unknown = "(unknown)";
    private readonly Dictionary<string, string> _captures = new(StringComparer.Ordinal);

    public static IEnumerable<string> FindNames(string template) =>
        Placeholder().Matches(template).Select(match => match.Groups["name"].Value);

    public void AddCaptures(Match match, string line)
    {
        foreach (var group in match.Groups.Values.Where(g => g.Length > 0 && char.IsLetter(g.Name[0])))
        {
            _captures.TryAdd(group.Name, LogText.ShowCapture(group.Value, line));
        }
    }

    /// <summary>Returns the captures that a template uses, ordered by name so that its wording does not matter.</summary>
    public IEnumerable<string> GetValues(string template) =>
        FindNames(template)
            .Distinct()
            .Order(StringComparer.Ordinal)
            .Select(name => _captures.GetValueOrDefault(name, ""));

    /// <summary>Users copy what is between backticks to a root shell, so only identifiers are inserted there.</summary>
    public string Fill(string template) =>
        Placeholder()
            .Replace(template, match =>
            {
                var name = match.Groups["name"].Value;
                var isCommand = template.AsSpan(0, match.Index).Count('`') % 2 == 1;
                return isCommand
                    ? FindIdentifier(name) ?? name.ToUpperInvariant()
                    : _captures.GetValueOrDefault(name, Unknown);
            });

    /// <summary>Returns null if an argument would be anything but an identifier.</summary>
    public ErrorFix? Fill(ErrorFix? fix)
    {
        if (fix is null || FindNames(fix.Arguments.ToJsonString()).Any(name => FindIdentifier(name) is null))
        {
            return null;
        }

        var arguments = fix.Arguments.Select(argument =>
            KeyValuePair.Create(
                argument.Key,
                argument.Value?.GetValueKind() is JsonValueKind.String
                    ? JsonValue.Create(Fill(argument.Value.ToString()))
                    : argument.Value?.DeepClone()
            )
        );
        return new(fix.Tool, new JsonObject(arguments));
    }

    /// <summary>Returns null if a value is not an identifier. <see cref="Vmid"/> can remain.</summary>
    public string? FillCommand(string template)
    {
        var command = Placeholder()
            .Replace(template, match =>
                FindIdentifier(match.Groups["name"].Value) is { } value ? ShellWords.Quote(value) : match.Value
            );
        return command.Length == 0 || FindNames(command).Any(name => $"{{{name}}}" != Vmid) ? null : command;
    }

    private string? FindIdentifier(string name) =>
        _captures.TryGetValue(name, out var capture) && LogText.IsIdentifier(capture) ? capture : null;

    [GeneratedRegex(@"(?<![{$])\{(?<name>[A-Za-z]\w*)\}")]
    private static partial Regex Placeholder();
}
