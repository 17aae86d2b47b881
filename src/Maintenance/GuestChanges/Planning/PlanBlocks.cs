using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>Creates the diffs and scripts of a plan. Text from a file must already be redacted.</summary>
internal static class PlanBlocks
{
    /// <summary>Applies only to the unchanged lines around a change.</summary>
    private const int MaxContextLength = 200;

    public static string GetMode(FileChange file) =>
        file.Mode
        ?? (PathPolicy.IsSecret(file.Path) || GeneratedPasswords.HasPlaceholder(file.Content ?? "") ? "600" : "644");

    public static PlanBlock ForWrite(FileWrite write, string before, string after)
    {
        var path = write.Path == write.RealPath ? write.Path : $"{write.Path}, which is {write.RealPath}";
        var title = write.Before is null
            ? $"Create {path} (mode {write.Mode}, owner {write.Owner})"
            : $"Edit {path}{DescribeAccess(write.NewMode, write.NewOwner)}";
        return new(title, PlanBlockKind.Diff, Compare(before, after));
    }

    /// <summary>A text is null if it must not be shown.</summary>
    public static PlanBlock ForRestore(FileWrite write, string? before, string? after) =>
        new(
            $"{(write.After is null ? "Delete" : "Restore")} {write.RealPath}{DescribeAccess(write.NewMode, write.NewOwner)}",
            PlanBlockKind.Diff,
            before is null || after is null ? ["@ The content is not shown"] : Compare(before, after)
        );

    /// <summary>Shows a file's arguments, for a step whose diff is not known yet.</summary>
    public static PlanBlock ForArguments(FileChange file)
    {
        if (file.Content is not null)
        {
            var title =
                $"Create or replace {file.Path}{DescribeAccess(file.Mode, file.Owner)}"
                + DescribeAccess(
                    file.Mode is null ? GetMode(file) : null,
                    file.Owner is null ? "root:root" : null,
                    "if new: "
                );
            return new(title, PlanBlockKind.Diff, Compare("", file.Content));
        }

        var lines = file.Edits!.SelectMany(edit =>
            edit.Old is null
                ? Mark('+', SplitLines(edit.New)).Prepend("@ Append")
                : Mark('-', edit.Old.Split('\n')).Concat(Mark('+', edit.New.Split('\n'))).Prepend("@ Replace")
        );
        return new($"Edit {file.Path}{DescribeAccess(file.Mode, file.Owner)}", PlanBlockKind.Diff, [.. lines]);
    }

    public static IEnumerable<PlanBlock> ForCommands(GuestChangeRequest request) =>
        [
            .. ForCommand($"Script ({request.Shell} -e, as root)", request.Script),
            .. ForReload(request.Reload),
            .. request
                .Checks.Where(check => check.Kind is GuestCheckKind.Command)
                .SelectMany(check => ForCommand("Check (repeated until it succeeds)", check.Value)),
        ];

    public static PlanBlock[] ForReload(string? command) => ForCommand("Reload command", command);

    private static string DescribeAccess(string? mode, string? owner, string prefix = "") =>
        (mode, owner) switch
        {
            (null, null) => "",
            (_, null) => $" ({prefix}mode {mode})",
            (null, _) => $" ({prefix}owner {owner})",
            _ => $" ({prefix}mode {mode}, owner {owner})",
        };

    private static PlanBlock[] ForCommand(string title, string? command) =>
        command is null ? [] : [new(title, PlanBlockKind.Script, SplitLines(command))];

    private static List<string> Compare(string before, string after)
    {
        List<string> lines = [];
        foreach (var hunk in TextDiff.FromLines(SplitLines(before), SplitLines(after)).Hunks)
        {
            if (before.Length > 0 && after.Length > 0)
            {
                lines.Add($"@ Line {hunk.Lines[0].OldNumber ?? hunk.Lines[0].NewNumber}");
            }

            lines.AddRange(hunk.Lines.Select(Format));
        }

        if (EndsInsideLine(before) != EndsInsideLine(after) && after.Length > 0)
        {
            lines.Add(EndsInsideLine(after) ? "@ No line break at the end" : "@ Adds a line break at the end");
        }

        return lines;
    }

    private static string Format(DiffLine line) =>
        line.Kind switch
        {
            DiffLineKind.Added => $"+{line.Text}",
            DiffLineKind.Removed => $"-{line.Text}",
            _ => $" {ShortText.Truncate(line.Text, MaxContextLength)}",
        };

    private static bool EndsInsideLine(string text) => text is not ([] or [.., '\n']);

    private static string[] SplitLines(string text) => EndsInsideLine(text) ? text.Split('\n') : text.Split('\n')[..^1];

    private static IEnumerable<string> Mark(char sign, string[] lines) => lines.Select(line => sign + line);
}
