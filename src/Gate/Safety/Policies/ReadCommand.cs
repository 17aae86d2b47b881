using System.Text;

namespace Jarvis.Safety;

/// <summary>A read-only command. It is parsed without a shell and must match an allowlist entry exactly.</summary>
public sealed class ReadCommand
{
    private const string ShellMetacharacters = "|&;<>()$`\\*?[]{}~#!\n\r";

    private ReadCommand(string text, IReadOnlyList<string> arguments, IReadOnlyList<string> paths, bool asRoot)
    {
        Text = text;
        Arguments = arguments;
        Paths = paths;
        AsRoot = asRoot;
    }

    public static string Legal =>
        "one read-only command, e.g. df -h, journalctl -u UNIT -n 50 or qm config 101; no pipes, variables or globs";

    /// <summary>The allowed programs, with their subcommands. Each allows only some flags.</summary>
    public static IEnumerable<string> AllowedCommands => ReadCommandAllowlist.Commands;

    public string Text { get; }

    /// <summary>The program, followed by its arguments.</summary>
    public IReadOnlyList<string> Arguments { get; }

    /// <summary>The arguments that are paths to be read. Symbolic links can be resolved only on the host.</summary>
    public IReadOnlyList<string> Paths { get; }

    /// <summary>Whether the command requires root.</summary>
    public bool AsRoot { get; }

    public override string ToString() => Text;

    /// <summary>Whether the command takes paths and prints more than their names, sizes or number of lines.</summary>
    internal static bool PrintsFiles(string text)
    {
        try
        {
            return Tokenize(text, "command") is [not ("df" or "du" or "ls" or "stat" or "wc") and var program, ..]
                && ReadCommandAllowlist.GetPatterns(program).Any(form => form.TakesPaths);
        }
        catch (InvalidArgumentsException)
        {
            // Such a command never runs.
            return false;
        }
    }

    /// <exception cref="InvalidArgumentsException">The command is not on the allowlist.</exception>
    /// <exception cref="PathRefusedException">The command reads a path that is not allowed.</exception>
    internal static ReadCommand Parse(string text, string parameter, PathPolicy pathPolicy)
    {
        var words = Tokenize(text, parameter);
        if (words.Count == 0)
        {
            throw new InvalidArgumentsException($"{parameter} must be {Legal}.");
        }

        var forms = ReadCommandAllowlist.GetPatterns(words[0]);
        if (forms.Count == 0)
        {
            throw new InvalidArgumentsException(
                $"{parameter}: {PlainText.Shown(words[0], 60)} is not one of the allowed read-only commands: "
                    + $"{string.Join(", ", ReadCommandAllowlist.ProgramNames)}. Other commands need a dedicated tool or a user."
            );
        }

        foreach (var form in forms)
        {
            if (form.Match(words, pathPolicy) is { } paths)
            {
                return new(text.Trim(), CommandPattern.ReplacePaths(words, paths), [.. paths.Values], form.AsRoot);
            }
        }

        throw new InvalidArgumentsException(
            $"{parameter}: {words[0]} is allowed only as {string.Join(" or ", forms.Select(f => f.Usage))}"
        );
    }

    private static List<string> Tokenize(string text, string parameter)
    {
        var words = new List<string>();
        StringBuilder? word = null;
        var quote = '\0';
        foreach (var character in text)
        {
            var forbidden = quote switch
            {
                '\0' => ShellMetacharacters,
                '"' => "$`\\\n\r",
                _ => "\n\r",
            };
            if (forbidden.Contains(character, StringComparison.Ordinal))
            {
                throw new InvalidArgumentsException(
                    $"{parameter} must be {Legal}; it contains {PlainText.Shown(character.ToString(), 10)}."
                );
            }

            if (character == quote)
            {
                quote = '\0';
            }
            else if (quote == '\0' && character is ('\'' or '"'))
            {
                quote = character;
                word ??= new();
            }
            else if (quote != '\0' || character is not (' ' or '\t'))
            {
                (word ??= new()).Append(character);
            }
            else if (word is not null)
            {
                words.Add(word.ToString());
                word = null;
            }
        }

        if (quote != '\0')
        {
            throw new InvalidArgumentsException($"{parameter} has an unclosed quote.");
        }

        if (word is not null)
        {
            words.Add(word.ToString());
        }

        return words;
    }
}
