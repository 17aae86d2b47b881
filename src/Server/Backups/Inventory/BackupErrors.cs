using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Server.Backups.Inventory;

internal enum BackupErrorKind
{
    Other,
    Cancelled,
    NoSpace,
    StorageUnusable,
    StorageUnreachable,
    Owner,
    Key,
    Certificate,
    Permission,
}

/// <summary>Recognizes the common errors of vzdump, and explains them.</summary>
internal static partial class BackupErrors
{
    private const int MaxLength = 300;

    /// <summary>The first match wins, so an error that wraps others, such as a failed activation, comes after them.</summary>
    private static readonly KnownError[] Known =
    [
        new(BackupErrorKind.Cancelled, ["interrupted by signal", "received interrupt"], "it was cancelled", null),
        new(
            BackupErrorKind.NoSpace,
            ["no space left", "disk quota exceeded", "ENOSPC"],
            "there is no space left for the backup",
            "Delete old backups, shorten the retention or enlarge the storage."
        ),
        new(
            BackupErrorKind.Owner,
            ["owner check failed"],
            "the guest's backups on the backup server belong to another user or token",
            "On the backup server, change the owner of the backup group to the storage's user."
        ),
        new(
            BackupErrorKind.Key,
            ["encryption key", "missing key", "wrong key", "unable to decrypt"],
            "the storage's encryption key is missing or wrong",
            "Upload the key under Datacenter → Storage → Encryption."
        ),
        new(
            BackupErrorKind.Certificate,
            ["fingerprint", "certificate verify failed"],
            "the backup server's certificate does not match the storage's fingerprint",
            "Check the certificate, then update the fingerprint under Datacenter → Storage."
        ),
        new(
            BackupErrorKind.Permission,
            [
                "permission check failed",
                "permission denied",
                "missing permissions",
                "401 Unauthorized",
                "authentication failed",
            ],
            "access was denied",
            "Check the storage's credentials and permissions. The task log names what was refused."
        ),
        new(
            BackupErrorKind.StorageUnusable,
            ["' is disabled"],
            "the storage is disabled",
            "Enable the storage under Datacenter → Storage, or select another storage in the job."
        ),
        new(
            BackupErrorKind.StorageUnusable,
            ["is not available on node"],
            "the storage is not available on the guest's node",
            "Add the node to the storage under Datacenter → Storage, or select another storage in the job."
        ),
        new(
            BackupErrorKind.StorageUnusable,
            ["wrong content type"],
            "the storage is not allowed to hold backups",
            "Add the content type Backup to the storage, or select another storage in the job."
        ),
        new(
            BackupErrorKind.StorageUnusable,
            ["could not get storage information"],
            "the storage does not exist",
            "Select another storage in the job."
        ),
        new(
            BackupErrorKind.StorageUnreachable,
            ["could not activate storage", "could not connect to server", "client error (Connect)"],
            "the storage is not reachable",
            "Check that the storage's server is running and reachable from the node."
        ),
        new(
            BackupErrorKind.Other,
            ["write error - Broken pipe", "write error - Input/output error"],
            "writing to the storage broke off",
            "Check the storage's free space and its connection to the node."
        ),
    ];

    public static BackupErrorKind Classify(string error) => Find(error)?.Kind ?? BackupErrorKind.Other;

    public static bool IsInterruption(string? error) =>
        error is not null && Classify(error) is BackupErrorKind.Cancelled;

    /// <summary>Returns the ID from the error for a guest that a job lists, but that no longer exists.</summary>
    public static string? FindRemovedGuest(string? error) =>
        RemovedGuest().Match(error ?? "") is { Success: true } match ? match.Groups["vmid"].Value : null;

    /// <summary>Returns a clause without a final period. An unknown error is returned in Proxmox's words.</summary>
    public static string Describe(string error) =>
        FindRemovedGuest(error) is { } vmid
            ? $"it lists guest {vmid}, which no longer exists"
            : Find(error)?.Cause ?? Shorten(error).TrimEnd('.', ' ');

    public static string? GetAdvice(string error) =>
        FindRemovedGuest(error) is null ? Find(error)?.Advice : "Edit the job and save it with the current guests.";

    /// <summary>Removes secrets, and the task IDs and long command lines that would push the cause out of a message.</summary>
    public static string Shorten(string error)
    {
        var redacted = SecretRedactor.Default.Redact(error);
        var text = TaskId().Replace(LongCommand().Replace(redacted, "a command failed"), "a task");
        return text[..Math.Min(text.Length, MaxLength)];
    }

    private static KnownError? Find(string error) =>
        Array.Find(Known, known =>
            Array.Exists(known.Phrases, phrase => error.Contains(phrase, StringComparison.OrdinalIgnoreCase))
        );

    [GeneratedRegex(@"\Aunable to find VM '(?<vmid>[0-9]{1,9})'")]
    private static partial Regex RemovedGuest();

    [GeneratedRegex("command '.{100,}' failed", RegexOptions.NonBacktracking)]
    private static partial Regex LongCommand();

    [GeneratedRegex(@"UPID:\S+")]
    private static partial Regex TaskId();

    private sealed record KnownError(BackupErrorKind Kind, string[] Phrases, string Cause, string? Advice);
}
