using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Puts the errors of vzdump into words for headlines. The error catalog recognizes them.</summary>
internal static partial class BackupErrors
{
    private const int MaxLength = 300;

    public static ErrorCategory? Classify(string error) => Find(error)?.Category;

    public static bool IsInterruption(string? error) => error is not null && Classify(error) is ErrorCategory.Cancelled;

    /// <summary>Returns the ID from the error for a guest that a job lists, but that no longer exists.</summary>
    public static string? FindRemovedGuest(string? error) =>
        RemovedGuest().Match(error ?? "") is { Success: true } match ? match.Groups["vmid"].Value : null;

    /// <summary>Returns a clause without a final period. An unknown error is returned in Proxmox's words.</summary>
    public static string Describe(string error) =>
        FindRemovedGuest(error) is { } vmid
            ? $"it lists guest {vmid}, which no longer exists"
            : Find(error) switch
            {
                { Category: ErrorCategory.Cancelled } => "it was cancelled",
                { Category: ErrorCategory.NoSpace } => "there is no space left for the backup",
                { Title: [var first, .. var rest] } => char.ToLowerInvariant(first) + rest,
                _ => Shorten(error).TrimEnd('.', ' '),
            };

    /// <summary>Whether <see cref="Describe"/> returns the error in Proxmox's words, which are untrusted text.</summary>
    public static bool IsQuoted(string error) => FindRemovedGuest(error) is null && Find(error)?.Title is null or "";

    /// <summary>Explains an error whose log is not available.</summary>
    public static ErrorExplanation? Explain(string error) =>
        new ErrorCatalog().ExplainTask(BackupLog.TaskType, [error]);

    /// <summary>Removes secrets, and the task IDs and long command lines that would push the cause out of a message.</summary>
    public static string Shorten(string error)
    {
        var redacted = SecretRedactor.Default.Redact(error);
        var text = TaskId().Replace(LongCommand().Replace(redacted, "a command failed"), "a task");
        return ShortText.Cut(text, MaxLength);
    }

    /// <summary>A cancellation causes further errors, such as a broken pipe, so it comes first.</summary>
    private static ErrorExplanation? Find(string error) =>
        ErrorCatalog.Categorize(BackupLog.TaskType, [error]).MaxBy(match => match.Category is ErrorCategory.Cancelled);

    [GeneratedRegex(@"\Aunable to find VM '(?<vmid>[0-9]{1,9})'")]
    private static partial Regex RemovedGuest();

    [GeneratedRegex("command '.{100,}' failed", RegexOptions.NonBacktracking)]
    private static partial Regex LongCommand();

    [GeneratedRegex(@"UPID:\S+")]
    private static partial Regex TaskId();
}
