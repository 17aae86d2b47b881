namespace Jarvis.Safety;

public enum PlanBlockKind
{
    /// <summary>Each line starts with '+', '-', ' ' or, at the start of a hunk, '@'.</summary>
    Diff,
    Script,
}

/// <summary>
/// A diff or script in the plan of an ORANGE call. The gate never shortens or redacts it, because either could hide a
/// command, so the tool must redact the lines that it has read.
/// </summary>
public sealed record PlanBlock(string Title, PlanBlockKind Kind, IReadOnlyList<string> Lines)
{
    [Limit("Characters of the diffs and scripts in the plan of one action")]
    public const int MaxLength = 24_000;

    [Limit("Lines of the diffs and scripts in the plan of one action")]
    public const int MaxLines = 600;

    /// <summary>Returns the block as it is shown. See <see cref="PlainText.Escaped"/>.</summary>
    public PlanBlock Escape() => new(PlainText.Escaped(Title), Kind, [.. Lines.Select(PlainText.Escaped)]);

    public static bool AreTooLong(IReadOnlyList<PlanBlock> blocks)
    {
        var lines = blocks.SelectMany(block => block.Lines).ToList();
        return lines.Count > MaxLines || lines.Sum(line => line.Length) > MaxLength;
    }

    /// <summary>Returns why a plan with these blocks cannot be offered for approval, or null.</summary>
    internal static string? FindError(IReadOnlyList<PlanBlock> blocks, OutputPolicy output)
    {
        if (AreTooLong(blocks))
        {
            return $"The change is too long to review: its diffs and scripts can have {MaxLines} lines and "
                + $"{MaxLength} characters. Split it into smaller changes.";
        }

        return blocks.FirstOrDefault(block => output.ContainsSecret(block.GetNewText())) is { } secret
            ? $"“{PlainText.Shown(output.RedactWords(secret.Title), 200)}” adds text that looks like a secret. "
                + "Write {{generate:NAME}} for a new password, or refer to a variable, such as ${NAME}."
            : null;
    }

    internal string ComputeHash() =>
        PreparedToolCall.Hash(string.Join('\n', Escape().Lines.Prepend($"{Kind} {Title}")));

    // Neither a '+' nor a distant line must be taken for the value of a name that ends a line.
    private string GetNewText() =>
        string.Join(
            '\n',
            Kind is PlanBlockKind.Script ? Lines : Lines.Select(line => line.StartsWith('+') ? line[1..] : ";")
        );
}
