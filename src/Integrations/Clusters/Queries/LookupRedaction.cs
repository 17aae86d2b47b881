using System.Diagnostics.CodeAnalysis;
using System.Security.Claims;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Redacts secrets in notes, settings and task logs for viewers. It runs after the cache, which all roles share.
/// Operators get the original text, because they edit notes and would otherwise save the redacted form.
/// </summary>
internal static class LookupRedaction
{
    public static Result<T, ApiError> Apply<T>(Result<T, ApiError> result, ClaimsPrincipal user)
        where T : class => result.Value is { } value ? Apply(value, user) : result;

    public static T Apply<T>(T response, ClaimsPrincipal user)
        where T : class => user.IsInRole("operator") || user.IsInRole("admin") ? response : (T)Redact(response);

    /// <summary>Hides a password, such as that of cloud-init, from every role.</summary>
    [return: NotNullIfNotNull(nameof(value))]
    public static string? MaskPassword(string key, string? value) =>
        value is not null && SecretRedactor.IsSecretName(key) ? "********" : value;

    [return: NotNullIfNotNull(nameof(text))]
    private static string? RedactText(string? text) => text is null ? null : SecretRedactor.Default.Redact(text);

    private static string? RedactNotes(string? notes) =>
        notes is null ? null : SecretRedactor.Default.RedactNotes(notes);

    [return: NotNullIfNotNull(nameof(value))]
    private static string? RedactSetting(string key, string? value) =>
        value is null ? null : SecretRedactor.Default.RedactSetting(key, value);

    private static object Redact(object response) =>
        response switch
        {
            GuestConfigView config => new GuestConfigView([
                .. config.Entries.Select(entry => entry with { Value = RedactSetting(entry.Key, entry.Value) }),
            ]),
            PendingGuestConfig config => new PendingGuestConfig(
                RedactNotes(config.Notes),
                [.. config.Entries.Select(RedactEntry)]
            ),
            IReadOnlyList<SnapshotView> snapshots => snapshots
                .Select(snapshot => snapshot with { Description = RedactNotes(snapshot.Description) })
                .ToList(),
            BackupList backups => backups with
            {
                Items = [.. backups.Items.Select(item => item with { Notes = RedactNotes(item.Notes) })],
            },
            TaskLog log => log with
            {
                Exit = RedactText(log.Exit),
                Lines = [.. log.Lines.Select(line => RedactText(line))],
            },
            _ => response,
        };

    private static PendingConfigEntry RedactEntry(PendingConfigEntry entry) =>
        entry with
        {
            Value = RedactSetting(entry.Key, entry.Value),
            Pending = RedactSetting(entry.Key, entry.Pending),
        };
}
