using System.Text.Json;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes backups and snapshots.</summary>
internal sealed class BackupFormatter(Intent.ToolCalls intent, DateTimeOffset now)
{
    private const int MaxNames = 20;

    /// <summary>For each verdict: the heading of a list of guests, and the sentence about a single guest.</summary>
    private static readonly (string Verdict, string Heading, string Sentence)[] ProblemTexts =
    [
        ("failed", "The last backup failed for", "The last backup attempt failed."),
        ("damaged", "Backups are damaged for", "The guest has a damaged backup."),
        ("overdue", "Backups are overdue for", "A new backup is overdue."),
        ("unknown", "Backups cannot be fully checked for", "Its backups cannot be fully checked."),
    ];

    public string DescribeSnapshots(JsonElement result)
    {
        var rows = result.ReadRows();
        var name = intent.Target?.Guest?.Name ?? "It";
        return rows.Count == 0
            ? $"{name} has no snapshots."
            : $"{name} has {DisplayFormat.Pluralize(rows.Count, "snapshot")}: {DisplayFormat.List(rows.Select(FormatSnapshot))}.";

        string FormatSnapshot(JsonElement row)
        {
            var withMemory = row.ReadBoolean("withMemory") is true ? ", with memory" : "";
            return $"{row.ReadString("name")} ({Timestamps.FormatAgo(row.ReadTimestamp("at"), now)}{withMemory})";
        }
    }

    public string DescribeBackups(JsonElement result)
    {
        var newest = result.ReadRows("newest");
        var without = result.ReadRows("withoutBackup");
        var problems = result.ReadRows("problems");
        var problemsNotShown = (int)(result.ReadNumber("problemsNotShown") ?? 0);
        var noun = "guest";
        // A truncated report cannot be filtered, so it stays a report on all guests.
        if (
            intent.Focus.GuestIds is { } ids
            && !(result.ReadNumber("withoutNotShown") > 0 || result.ReadNumber("newestNotShown") > 0)
        )
        {
            noun = intent.Focus.Type is GuestType.Vm ? "VM" : "container";
            newest = [.. newest.Where(r => ids.Contains($"{r.ReadString("cluster")}/{r.ReadString("vmid")}"))];
            problems = [.. problems.Where(r => ids.Contains($"{r.ReadString("cluster")}/{r.ReadString("vmid")}"))];
            without = [.. without.Where(r => ids.Contains($"{r.ReadString("cluster")}/{r.ReadString("vmid")}"))];
        }

        var singular = $"{noun} has";
        var plural = $"{noun}s have";
        var withoutBackupCount = without.Count + (int)(result.ReadNumber("withoutNotShown") ?? 0);
        var unknown = (int)(result.ReadNumber("unknown") ?? 0);
        var ignored = (int)(result.ReadNumber("ignored") ?? 0);
        var remarks =
            (unknown == 0 ? "" : $" The backups of {DisplayFormat.Pluralize(unknown, "guest")} cannot be checked.")
            + (
                ignored == 0 ? "" : $" Ignored by a user: {DisplayFormat.Pluralize(ignored, "guest")} without a backup."
            );
        if (intent.Target?.Guest is { } guest)
        {
            return DescribeGuestBackups(guest, newest, result.ReadRows("unread").Count > 0 || unknown > 0)
                + string.Concat(
                    ProblemTexts
                        .Where(text => problems.Any(problem => HasVerdict(problem, text.Verdict)))
                        .Select(text => $" {text.Sentence}")
                )
                + result.DescribeUnavailable();
        }

        var age = intent.Requests[0].Arguments["max_age_days"]?.ToString() switch
        {
            null => "",
            "1" => " from the last day",
            var days => $" from the last {days} days",
        };
        var names = DisplayFormat.List(
            without.Select(w => (w.ReadString("name") ?? $"{w.ReadNumber("vmid")}") + w.InCluster()),
            MaxNames,
            withoutBackupCount - without.Count
        );
        var missing = DisplayFormat.Capitalize(DisplayFormat.Pluralize(withoutBackupCount, singular, plural));
        var verdicts = DescribeProblems(problems, problemsNotShown);
        if (intent.Topic is Topic.NoBackup)
        {
            var answer = (withoutBackupCount, remarks) switch
            {
                (0, "") => $"Every {singular} a backup{age}.",
                (0, _) => $"{remarks.TrimStart()} Every other {singular} a backup{age}.",
                _ => $"{missing} no backup{age}: {names}.{remarks}",
            };
            return answer + verdicts + result.DescribeUnavailable();
        }

        var backedUpCount = newest.Count + (int)(result.ReadNumber("newestNotShown") ?? 0);
        var backedUp = DisplayFormat.Capitalize(DisplayFormat.Pluralize(backedUpCount, singular, plural));
        var newestAge =
            newest.Count > 0
                ? $", the newest from {Timestamps.FormatAgo(newest.Max(n => n.ReadTimestamp("at")), now)}"
                : "";
        var gaps = (withoutBackupCount, remarks) switch
        {
            (0, "") when verdicts.Length == 0 => " None is missing a backup.",
            (0, _) => remarks,
            _ => $" {missing} none: {names}.{remarks}",
        };
        return $"{backedUp} a backup{newestAge}.{gaps}{verdicts}{result.DescribeUnavailable()}";
    }

    /// <summary>A failed attempt hides the protection in the state, so a guest can have two verdicts.</summary>
    private static bool HasVerdict(JsonElement problem, string verdict) =>
        problem.ReadString("state") == verdict || problem.ReadString("protection") == verdict;

    private static string DescribeProblems(IReadOnlyList<JsonElement> problems, int notShown)
    {
        var sentences =
            from text in ProblemTexts
            let names = problems
                .Where(problem => HasVerdict(problem, text.Verdict))
                .Select(problem => $"{problem.ReadString("name")} ({problem.ReadString("vmid")}){problem.InCluster()}")
                .ToList()
            where names.Count > 0
            select $" {text.Heading} {DisplayFormat.List(names, MaxNames)}.";
        var more =
            notShown == 0 ? "" : $" Not listed: {DisplayFormat.Pluralize(notShown, "guest")} with backup problems.";
        return string.Concat(sentences) + more;
    }

    private string DescribeGuestBackups(GuestView guest, IReadOnlyList<JsonElement> newest, bool isIncomplete)
    {
        var backup = newest.FirstOrDefault(n => n.ReadNumber("vmid") == guest.Vmid && n.ReadString("name") is not null);
        if (backup.ValueKind is not JsonValueKind.Object)
        {
            return isIncomplete ? $"{guest.Name} has no backup that I can see." : $"{guest.Name} has no backup.";
        }

        var age = Timestamps.FormatAgo(backup.ReadTimestamp("at"), now);
        var storage = backup.ReadString("storage");
        if (backup.ReadString("verified") is "failed")
        {
            return $"The newest backup of {guest.Name}, from {age}, failed verification on {storage} and may not be restorable.";
        }

        if (backup.ReadBoolean("keyMissing") is true)
        {
            return $"The newest backup of {guest.Name}, from {age}, cannot be restored: {storage} does not have its encryption key.";
        }

        var count = (int?)backup.ReadNumber("backups") is 1
            ? "is 1 backup"
            : $"are {backup.ReadNumber("backups")} backups";
        var size = Sizes.Format(backup.ReadNumber("bytes"));
        return $"{guest.Name} was last backed up {age}, to {storage} ({size}); there {count}.";
    }
}
