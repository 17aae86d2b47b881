using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reads the text of a runbook, which is often pasted from a web page or a chat.</summary>
internal static partial class RunbookYaml
{
    [Limit("Size of a custom runbook")]
    public const int MaxBytes = 16 * 1024;

    public static YamlText Parse(string text) =>
        YamlText.Parse(
            text.Length > MaxBytes ? text : CodeFence().Replace(text, "${before}${yaml}"),
            "runbook",
            MaxBytes
        );

    /// <summary>For a text that was refused, finds a common cause that the YAML parser does not name.</summary>
    public static RunbookError? FindCause(string text, YamlError? syntaxError)
    {
        var lines = text.Length > MaxBytes ? [] : text.ReplaceLineEndings("\n").Split('\n');
        foreach (var (index, line) in lines.Index())
        {
            if (NoBreakSpace().IsMatch(line))
            {
                return new(index + 1, "Invalid YAML: the line has a no-break space. Replace it with a normal space.");
            }

            if (syntaxError?.Line == index + 1 && UnquotedBraces().IsMatch(line))
            {
                return new(
                    index + 1,
                    "Invalid YAML: write a placeholder as ${guest}, and put it in quotes inside { } or [ ]."
                );
            }
        }

        return null;
    }

    // The line breaks remain, so that the line numbers do not change.
    [GeneratedRegex(@"\A(?<before>\s*)```[A-Za-z]*(?<yaml>.*\n)```\s*\z", RegexOptions.Singleline)]
    private static partial Regex CodeFence();

    [GeneratedRegex(@"\A[ -]*(?:[a-z_]+:)?\u00A0")]
    private static partial Regex NoBreakSpace();

    [GeneratedRegex(@": +\{\{|[{\[][^'""]*\$\{")]
    private static partial Regex UnquotedBraces();
}
