using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reports the progress of a run in words. A task's log supplies only figures, never the text.</summary>
internal static partial class TaskProgressText
{
    private static readonly AsyncLocal<Item?> CurrentItem = new();

    [GeneratedRegex(@"(?<done>[0-9.]+) (?<doneUnit>[KMGT])iB of (?<total>[0-9.]+) (?<totalUnit>[KMGT])iB")]
    private static partial Regex Transferred { get; }

    /// <summary>The lines of a restore and of a download. Other percentages are statistics, such as that of zero blocks.</summary>
    [GeneratedRegex(@"(?:^progress |^ *[0-9]+K[ .]+)(?<percent>[0-9]{1,3})%")]
    private static partial Regex Percentage { get; }

    /// <summary>
    /// Starts one of several items, such as "Rebooting web (2 of 3)". That text stands for everything that the calling
    /// async method does next.
    /// </summary>
    public static void BeginItem(this ToolRun run, string activity, int index, int count)
    {
        var item = new Item(
            string.Create(CultureInfo.InvariantCulture, $"{activity} ({index + 1} of {count})"),
            index,
            count
        );
        CurrentItem.Value = item;
        run.Progress(item.GetProgress(0));
    }

    /// <summary>Reports a step, unless it is part of an item.</summary>
    public static void ReportStep(this ToolRun run, string operation, string? detail = null) =>
        Report(run, CreateProgress(new(operation, detail), null));

    /// <summary>Reports the figures in a line of a task's log, if it has any.</summary>
    public static void ReportLogLine(this ToolRun run, string operation, string line)
    {
        if (Parse(line) is var (amount, share))
        {
            Report(run, CreateProgress(new(operation, amount), share) with { HasAmount = amount is not null });
        }
    }

    internal static (string? Amount, double Share)? Parse(string line)
    {
        if (Transferred.Match(line) is { Success: true } sizes)
        {
            var done = Sizes.ParseGib(sizes.Groups["done"].Value + sizes.Groups["doneUnit"].Value);
            var total = Sizes.ParseGib(sizes.Groups["total"].Value + sizes.Groups["totalUnit"].Value);
            return done is not null && total > 0 ? (sizes.Value, Math.Min(1, done.Value / total.Value)) : null;
        }

        return Percentage.Match(line) is { Success: true } match
            ? (null, Math.Min(1, int.Parse(match.Groups["percent"].ValueSpan, CultureInfo.InvariantCulture) / 100.0))
            : null;
    }

    private static RunProgress CreateProgress(RunStep step, double? share) =>
        new(step.ToString(), share) { Step = step };

    private static void Report(ToolRun run, RunProgress progress) =>
        run.Progress(CurrentItem.Value?.GetProgress(progress.Share ?? 0) ?? progress);

    private sealed record Item(string Text, int Index, int Count)
    {
        public RunProgress GetProgress(double itemShare) => new(Text, (Index + itemShare) / Count) { HasAmount = true };
    }
}
