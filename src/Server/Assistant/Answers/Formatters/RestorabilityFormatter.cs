using System.Text.Json;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Answers whether a guest can be restored, with the dates of its last backup, verification and test.</summary>
internal static class RestorabilityFormatter
{
    public static string Describe(JsonElement result, DateTimeOffset now)
    {
        if (result.ReadRows() is not [var guest, ..])
        {
            return "Backup coverage does not include that guest. Templates are left out.";
        }

        var state = guest.ReadString("state");
        var reason = guest.ReadString("reason");
        var backupAt = guest.ReadTimestamp("lastBackupAt");
        var causes = guest.ReadRows("causes");
        var name = guest.ReadString("name");
        List<string> sentences =
        [
            (state, backupAt) switch
            {
                ("unknown", _) when guest.ReadString("protection") is not "ok" =>
                    $"I cannot tell whether {name} can be restored.",
                (_, null) => $"No, there is no usable backup of {name}.",
                ("ok", _) when causes.All(c => c.ReadString("kind") is not ("restoreTestFailed" or "diskExcluded")) =>
                    $"Yes, {name} has a current backup.",
                _ => $"{name} has a backup, but there is a problem.",
            },
            .. causes
                .Select(cause => cause.ReadString("message"))
                .OfType<string>()
                .Where(message => reason?.Contains(message, StringComparison.Ordinal) is not true)
                .Prepend(reason)
                .OfType<string>()
                .Select(DisplayFormat.Sentence),
        ];
        if (backupAt is not null)
        {
            sentences.Add($"Last backup: {FormatDate(backupAt, now)}, on {guest.ReadString("storage")}.");
            sentences.Add($"Last verification: {FormatDate(guest.ReadTimestamp("lastVerifiedAt"), now)}.");
            sentences.Add($"Last passed restore test: {FormatDate(guest.ReadTimestamp("lastRestoreTestAt"), now)}.");
        }

        return string.Join(' ', sentences);
    }

    private static string FormatDate(DateTimeOffset? time, DateTimeOffset now) =>
        time is { } at ? $"{Timestamps.Format(at)} ({Timestamps.FormatAgo(at, now)})" : "none";
}
