using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// The text of a result for a model, most important part first. The history stores all of it, with the places where it
/// may be cut. These are counted in lines, because delimiting untrusted text can change its length.
/// </summary>
/// <param name="Text">The whole text.</param>
/// <param name="ProblemLines">The number of leading lines that a cut keeps.</param>
/// <param name="OverviewLines">The number of leading lines that are sent without <c>read_more</c>, or null for all.</param>
internal sealed partial record ResultText(string Text, int ProblemLines = 0, int? OverviewLines = null)
{
    /// <summary>The tool that a truncated result tells the model to call.</summary>
    public const string ReadMoreTool = "read_more";

    private const string ProblemLinesKey = "problem_lines";
    private const string OverviewLinesKey = "overview_lines";

    /// <summary>A cut that saves less than this would not pay for its own notice.</summary>
    private const int NoticeLength = 150;

    /// <summary>A cut moves back to the end of a line, unless that wastes too much of the space.</summary>
    private const double MinUsedShare = 0.7;

    public static ResultText Create(string problems, string overview, string rest = "") =>
        new(
            string.Join('\n', new[] { problems, overview, rest }.Where(part => part.Length > 0)),
            CountLines(problems),
            rest.Length == 0 ? null : CountLines(problems) + CountLines(overview)
        );

    /// <summary>Returns the text of a result in the history.</summary>
    public static ResultText FromContent(FunctionResultContent content) =>
        new(
            content.Result?.ToString() ?? "",
            ReadCount(content, ProblemLinesKey) ?? 0,
            ReadCount(content, OverviewLinesKey)
        );

    public FunctionResultContent ToContent(string callId)
    {
        var content = new FunctionResultContent(callId, Text);
        WriteCount(content, ProblemLinesKey, ProblemLines > 0 ? ProblemLines : null);
        WriteCount(content, OverviewLinesKey, OverviewLines);
        return content;
    }

    /// <summary>Adds leading lines that a cut keeps.</summary>
    public ResultText Prepend(string lines) => Shift($"{lines}\n{Text}", CountLines(lines));

    public ResultText Append(string lines) => this with { Text = $"{Text}\n{lines}" };

    /// <summary>Delimits the text as untrusted, which taints the turn.</summary>
    public ResultText Wrap(Turn turn, string source) => Shift(turn.Wrap(source, Text), 1);

    /// <summary>Returns the part to send, with a notice that says how to read the rest.</summary>
    /// <param name="callId">The handle for <c>read_more</c>, or null if the rest cannot be read.</param>
    /// <param name="maxLength">The length to cut to, unless the problems take more.</param>
    /// <param name="maxProblemsLength">The length at which even the problems are cut.</param>
    public string Truncate(string? callId, int maxLength, int maxProblemsLength)
    {
        var problemsLength = GetLength(ProblemLines);
        var overviewLength = OverviewLines is { } lines ? GetLength(lines) : Text.Length;
        var limit = Math.Min(overviewLength, Math.Max(maxLength, Math.Min(problemsLength, maxProblemsLength)));
        if (Text.Length <= limit + NoticeLength)
        {
            return Text;
        }

        var head = GetHead(limit);
        var warning = head.Length < problemsLength ? "the list of problems is incomplete; " : "";
        var hint = callId is null
            ? "use a read tool"
            : string.Create(
                CultureInfo.InvariantCulture,
                $"call {ReadMoreTool} with handle {callId} and offset {head.Length}"
            );
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{head}{GetMissingClosingTag(head)}\n(truncated from {Text.Length} characters; {warning}{hint} for more)"
        );
    }

    /// <summary>Returns the start of the text, if possible up to the end of a line.</summary>
    public string GetHead(int maxLength)
    {
        if (Text.Length <= maxLength)
        {
            return Text;
        }

        var lineEnd = Text.LastIndexOf('\n', maxLength);
        if (lineEnd >= maxLength * MinUsedShare)
        {
            return Text[..lineEnd];
        }

        return Text[..(char.IsLowSurrogate(Text[maxLength]) ? maxLength - 1 : maxLength)];
    }

    /// <summary>Removes the delimiters from a part of a result that is about to be delimited again.</summary>
    public static string RemoveTags(string part) => Tag().Replace(part, "");

    // Without its closing tag, everything after untrusted text would appear untrusted too. The first tag is the server's.
    private static string GetMissingClosingTag(string head)
    {
        var opening = OpeningTag().Match(head);
        var closing = $"</outside {opening.Groups["marker"].Value}>";
        var isOpen =
            opening.Success
            && head.LastIndexOf(opening.Value, StringComparison.Ordinal)
                > head.LastIndexOf(closing, StringComparison.Ordinal);
        return isOpen ? $"\n{closing}" : "";
    }

    private static int CountLines(string text) => text.Length == 0 ? 0 : text.AsSpan().Count('\n') + 1;

    private static int? ReadCount(FunctionResultContent content, string key) =>
        int.TryParse(
            content.AdditionalProperties?.GetValueOrDefault(key)?.ToString(),
            CultureInfo.InvariantCulture,
            out var count
        )
            ? count
            : null;

    private static void WriteCount(FunctionResultContent content, string key, int? count)
    {
        if (count is { } value)
        {
            content.AdditionalProperties ??= [];
            content.AdditionalProperties[key] = value.ToString(CultureInfo.InvariantCulture);
        }
    }

    private ResultText Shift(string text, int addedLines) =>
        new(text, ProblemLines + addedLines, OverviewLines + addedLines);

    private int GetLength(int lines)
    {
        var end = -1;
        for (var line = 0; line < lines; line++)
        {
            end = Text.IndexOf('\n', end + 1);
            if (end < 0)
            {
                return Text.Length;
            }
        }

        return Math.Max(0, end);
    }

    [GeneratedRegex("<outside (?<marker>[0-9a-f]+) ")]
    private static partial Regex OpeningTag();

    [GeneratedRegex("""<outside [0-9a-f]{24} source="[^"\n]*">\n|\n?</outside [0-9a-f]{24}>""")]
    private static partial Regex Tag();
}
