using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Maintenance.Updates;

/// <summary>The failures and warnings in the output of Proxmox's checker for a major upgrade.</summary>
internal sealed partial record UpgradeChecklist(int Passed, IReadOnlyList<(bool IsFailure, string Message)> Findings)
{
    /// <summary>Returns null without the summary. The checker's exit code says nothing about failed checks.</summary>
    public static UpgradeChecklist? Parse(string output)
    {
        // The checker prints colors even without a terminal.
        var text = Color().Replace(output, "");
        var summary = Summary().Match(text);
        if (!summary.Success)
        {
            return null;
        }

        List<(bool IsFailure, string Message)> findings =
        [
            .. Finding()
                .Matches(text[..summary.Index])
                .Select(m =>
                    (m.Groups["level"].Value is "FAIL", Spaces().Replace(m.Groups["message"].Value, " ").Trim())
                ),
        ];
        return
            findings.Count(finding => finding.IsFailure)
            == int.Parse(summary.Groups["failures"].Value, CultureInfo.InvariantCulture)
            ? new(int.Parse(summary.Groups["passed"].Value, CultureInfo.InvariantCulture), findings)
            : null;
    }

    [GeneratedRegex(@"\e\[[0-9;]*m")]
    private static partial Regex Color();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();

    [GeneratedRegex(
        @"^PASSED: +(?<passed>[0-9]{1,5})\n(?:.*\n){0,3}FAILURES: +(?<failures>[0-9]{1,5})",
        RegexOptions.Multiline
    )]
    private static partial Regex Summary();

    /// <summary>A message continues until the next level, heading or progress line.</summary>
    [GeneratedRegex(
        @"^(?<level>FAIL|WARN): (?<message>.*(?:\n(?!(?:PASS|SKIP|INFO|NOTICE|WARN|FAIL): |= |Check(?:ing)? |Analyzing ).*)*)",
        RegexOptions.Multiline
    )]
    private static partial Regex Finding();
}
