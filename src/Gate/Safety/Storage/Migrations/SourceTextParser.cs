using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>
/// Reads a source of untrusted text from a release that stored only its description. The pattern must not follow later
/// changes of that description.
/// </summary>
internal static partial class SourceTextParser
{
    /// <summary>"get_journal of node pve1 of lab".</summary>
    [GeneratedRegex(@"\A(?<tool>[a-z_]+) of (?<targets>.+)\z")]
    private static partial Regex ToolCall { get; }

    public static UntrustedSource Read(string text) =>
        ToolCall.Match(text) is { Success: true } call
            ? new(text, call.Groups["tool"].Value, TargetLabelParser.ParseAll(call.Groups["targets"].Value.Split(", ")))
            : UntrustedSource.FromText(text);
}
