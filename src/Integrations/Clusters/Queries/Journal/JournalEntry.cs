using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>A line of a node's journal. The catalog tags it on first use.</summary>
internal sealed partial class JournalEntry
{
    /// <summary>The <see cref="Program"/> of the separator between two boots.</summary>
    public const string BootSeparator = "--";
    private const int MaxLineLength = 1_000;

    public required string Node { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>Empty if the line does not start with a program's name.</summary>
    public required string Program { get; init; }

    /// <summary>Whether process 1 wrote the line. Each user session has a systemd of its own.</summary>
    public bool IsFromInit { get; private init; }

    /// <summary>The part of <see cref="Text"/> that follows the program's name.</summary>
    public required string Message { get; init; }

    /// <summary>The whole line, shortened and without line breaks.</summary>
    public required string Text { get; init; }

    /// <summary>The line as the node returned it.</summary>
    public required string OriginalText { get; init; }

    /// <summary>Text that a remote client chooses can imitate any error, and gets no tags.</summary>
    public LogTags Tags => field ??= HasRemoteText ? LogTags.None : LogTagger.Tag($"{Program}: {Message}");

    public bool IsBootSeparator => Program is BootSeparator;

    public bool HasRemoteText => RemoteText.Remove(Text) != Text;

    public bool NamesAnyGuest => GuestMentions.NamesAny(Message);

    public bool NamesGuest(int vmid) => GuestMentions.Names(Message, vmid);

    public bool Has(LogTag tag) => Tags.Has(tag);

    /// <summary>Whether a line is from the kernel, systemd, QEMU or a Proxmox service, or separates two boots.</summary>
    public static bool IsFromSystem(string line) => SystemLine().IsMatch(line);

    /// <summary>Parses journalctl's short format and skips other lines.</summary>
    /// <param name="node">The node that wrote the journal.</param>
    /// <param name="lines">The lines, oldest first.</param>
    /// <param name="reference">A nearby time in the node's time zone, because lines have neither year nor zone.</param>
    public static List<JournalEntry> Parse(string node, IEnumerable<string> lines, DateTimeOffset reference)
    {
        var entries = new List<JournalEntry>();
        foreach (var fullLine in lines)
        {
            // A message can have several lines.
            var line = ShortText.Cut(fullLine, MaxLineLength).ReplaceLineEndings(" ").TrimEnd();
            var match = ShortFormat().Match(line);
            if (match.Success && ParseTime(match.Groups["time"].Value, reference) is { } at)
            {
                entries.Add(
                    new()
                    {
                        Node = node,
                        At = at,
                        Program = match.Groups["program"].Value,
                        IsFromInit = match.Groups["pid"].ValueSpan is "1",
                        Message = match.Groups["message"].Value,
                        Text = line,
                        OriginalText = fullLine,
                    }
                );
            }
            else if (entries.Count > 0 && BootLine().IsMatch(line))
            {
                entries.Add(
                    new()
                    {
                        Node = node,
                        At = entries[^1].At,
                        Program = BootSeparator,
                        Message = line,
                        Text = line,
                        OriginalText = fullLine,
                    }
                );
            }
        }

        return entries;
    }

    /// <summary>Parses a time such as <c>Mar 14 03:12:40</c>, in the year that is closest to the reference.</summary>
    public static DateTimeOffset? ParseTime(string text, DateTimeOffset reference)
    {
        foreach (var year in (int[])[reference.Year, reference.Year - 1, reference.Year + 1])
        {
            if (
                DateTime.TryParseExact(
                    string.Create(CultureInfo.InvariantCulture, $"{year} {text}"),
                    "yyyy MMM d HH:mm:ss",
                    CultureInfo.InvariantCulture,
                    DateTimeStyles.AllowInnerWhite,
                    out var time
                )
                && (time - reference.DateTime).Duration() <= TimeSpan.FromDays(184)
            )
            {
                return new DateTimeOffset(time, reference.Offset);
            }
        }

        return null;
    }

    [GeneratedRegex(
        @"^(?<time>[A-Z][a-z]{2} +\d{1,2} \d\d:\d\d:\d\d) \S+ "
            + @"(?:(?<program>[^\s\[:]+)(?:\[(?<pid>\d+)\])?: (?:\[ *\d+\.\d+\] )?|(?=\S+ ))(?<message>.*)$"
    )]
    private static partial Regex ShortFormat();

    [GeneratedRegex(@"^-- |^.{15} \S+ (?:kernel|systemd|QEMU|qmeventd|pve|pmxcfs|corosync|watchdog-mux|zed)")]
    private static partial Regex SystemLine();

    [GeneratedRegex(@"^-- (?:Reboot|Boot \S+) --$")]
    private static partial Regex BootLine();
}
