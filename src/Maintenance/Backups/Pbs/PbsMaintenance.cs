using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>The maintenance mode of a datastore.</summary>
/// <param name="Mode">read-only, offline, or a mode that the server sets for a task: delete, unmount or s3-refresh.</param>
/// <param name="Message">The reason that the user gave.</param>
internal sealed partial record PbsMaintenance(string Mode, string? Message)
{
    private const int MaxMessageLength = 200;

    public bool AllowsReads => Mode is "read-only";

    /// <summary>Parses the setting, such as <c>offline</c> or <c>type=read-only,message="new%20disk"</c>.</summary>
    public static PbsMaintenance? Parse(string? setting)
    {
        if (string.IsNullOrWhiteSpace(setting))
        {
            return null;
        }

        var mode = MessageOption().Replace(setting, "").Trim(',', ' ').Replace("type=", "", StringComparison.Ordinal);
        return Create(mode, Uri.UnescapeDataString(MessageOption().Match(setting).Groups["text"].Value));
    }

    /// <summary>Recognizes the error with which the server refuses to open a datastore that is offline.</summary>
    public static PbsMaintenance? FromError(string? error) =>
        OfflineError().Match(error ?? "") is { Success: true } match
            ? Create("offline", match.Groups["text"].Value)
            : null;

    /// <summary>Completes "The datastore is …".</summary>
    public string Describe()
    {
        var state = Mode switch
        {
            "delete" => "being deleted",
            "unmount" => "being unmounted",
            "s3-refresh" => "being refreshed from S3",
            _ => $"in {Mode} maintenance mode",
        };
        return Message is null ? state : $"{state} ({Message})";
    }

    private static PbsMaintenance Create(string mode, string message) =>
        new(mode, string.IsNullOrWhiteSpace(message) ? null : PlainText.Shown(message.Trim(), MaxMessageLength));

    [GeneratedRegex("""message=(?:"(?<text>(?:[^"\\]|\\.)*)"|(?<text>[^,]*))""")]
    private static partial Regex MessageOption();

    [GeneratedRegex("offline maintenance mode:?(?<text>.*)")]
    private static partial Regex OfflineError();
}
