using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Apps;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Prepares text from a guest for plans and results.</summary>
internal static class UpdateText
{
    private const int MaxNameLength = 60;

    /// <summary>A name that could be read as a sentence is not shown.</summary>
    public static string ShowName(string name) =>
        AppText.IsSafeName(name) ? PlainText.Shown(name, MaxNameLength) : "(invalid name)";

    /// <summary>Returns the end of a program's output as one line, without colors.</summary>
    public static string ShowOutput(string output) =>
        NodeShellService.Tail(
            string.Join(
                " / ",
                PlainText
                    .Stripped(output)
                    .Split(['\n', '\r'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            )
        );

    /// <summary>Returns "a, b and c".</summary>
    public static string JoinPhrases(IReadOnlyList<string> phrases) =>
        phrases.Count < 2 ? string.Concat(phrases) : $"{string.Join(", ", phrases.SkipLast(1))} and {phrases[^1]}";

    public static string JoinSentences(params IEnumerable<string?> sentences) =>
        string.Join(' ', sentences.Where(sentence => !string.IsNullOrEmpty(sentence)));
}
