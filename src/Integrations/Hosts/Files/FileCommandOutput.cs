using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>Redacts the output of a command that prints files, by the rules for those files.</summary>
internal static partial class FileCommandOutput
{
    /// <summary>The lines before those that <c>tail</c> prints. They have the name of a list or the start of a key.</summary>
    private const int ContextLines = 100;
    private const int DefaultTailLines = 10;
    private const int MaxPaths = 20;

    /// <summary>Returns the words to run. Pass their output to <see cref="Redact"/>.</summary>
    public static IReadOnlyList<string> GetArguments(ReadCommand command) =>
        GetTailLines(command) is { } lines
            ? ["tail", "-n", (lines + ContextLines).ToString(CultureInfo.InvariantCulture), .. command.Paths]
            : command.Arguments;

    public static string Redact(ReadCommand command, string output, Func<string, string, string> redactFile)
    {
        if (command.Arguments[0] is not ("cat" or "head" or "tail" or "grep"))
        {
            return output;
        }

        if (command.Arguments[0] is "cat" && command.Arguments.Contains("-n"))
        {
            var numbers = output.Split('\n').Select(line => LineNumber().Match(line).Value);
            var lines = RedactAs(command.Paths, LineNumber().Replace(output, ""), redactFile).Split('\n');
            return string.Join('\n', lines.Zip(numbers, (line, number) => number + line));
        }

        var redacted = RedactAs(command.Paths, output, redactFile);
        if (GetTailLines(command) is not { } count)
        {
            return redacted;
        }

        var parts = command.Paths.Count == 1 ? [redacted] : FileHeader().Split(redacted);
        return string.Concat(parts.Select((part, index) => index % 2 == 0 ? TakeLastLines(part, count) : part));
    }

    /// <summary>Redacts the output of a shell command, if it has a program that prints files.</summary>
    public static string RedactShell(string command, string output, Func<string, string, string> redactFile)
    {
        var paths = PathWord().Matches(command).Select(match => match.Value).Distinct().Take(MaxPaths);
        return PrintingProgram().IsMatch(command) ? RedactAs(paths.DefaultIfEmpty(""), output, redactFile) : output;
    }

    private static string RedactAs(IEnumerable<string> paths, string output, Func<string, string, string> redactFile) =>
        paths.Aggregate(output, (text, path) => VisibleText.Create(text, part => redactFile(path, part)));

    /// <summary>Returns null for another command, and for logs, whose lines do not depend on each other.</summary>
    private static int? GetTailLines(ReadCommand command)
    {
        if (command.Arguments[0] is not "tail" || command.Paths.All(SecretRedactor.IsLogFile))
        {
            return null;
        }

        var option = command.Arguments.ToList().LastIndexOf("-n");
        return option < 0 ? DefaultTailLines : int.Parse(command.Arguments[option + 1], CultureInfo.InvariantCulture);
    }

    private static string TakeLastLines(string text, int count) =>
        string.Join('\n', text.Split('\n').TakeLast(text.EndsWith('\n') ? count + 1 : count));

    [GeneratedRegex(@"(?m)^ {0,6}[0-9]+\t")]
    private static partial Regex LineNumber();

    [GeneratedRegex(@"((?:\A|\n)==> .* <==\n)")]
    private static partial Regex FileHeader();

    [GeneratedRegex("""(?<=^|[\s"'<])/(?!dev/)[^\s"'|;&)]+""")]
    private static partial Regex PathWord();

    /// <summary>After a pipe, such a program filters the output of another one.</summary>
    [GeneratedRegex(
        @"(?m)(?:^|[;&(""']|\b(?:sudo|do|then|exec \S+(?: --)?) )\s{0,8}(?:cat|tac|head|tail|less|more|nl|sed|awk|[ez]?grep|[jy]q|diff)\s"
    )]
    private static partial Regex PrintingProgram();
}
