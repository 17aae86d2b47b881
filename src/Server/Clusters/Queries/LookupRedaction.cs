using System.Security.Claims;
using Jarvis.Server.Clusters.Queries.Guests;
using Jarvis.Server.Platform.Callers;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Clusters.Queries;

/// <summary>
/// Redacts secrets in notes, settings and task logs for viewers. It runs after the cache, which all roles share.
/// </summary>
internal static class LookupRedaction
{
    public static ApiResult<T> Apply<T>(ApiResult<T> result, ClaimsPrincipal user)
        where T : class => result.Value is { } value ? new(Apply(value, user), null) : result;

    public static T Apply<T>(T response, ClaimsPrincipal user)
        where T : class => ViewerRedactor.AppliesTo(user) ? (T)Redact(response) : response;

    private static object Redact(object response) =>
        response switch
        {
            GuestConfig config => new GuestConfig([
                .. config.Entries.Select(entry => entry with { Value = ViewerRedactor.Redact(entry.Value) }),
            ]),
            PendingGuestConfig config => new PendingGuestConfig(
                ViewerRedactor.Redact(config.Notes),
                [.. config.Entries.Select(RedactEntry)]
            ),
            IReadOnlyList<SnapshotView> snapshots => snapshots
                .Select(snapshot => snapshot with { Description = ViewerRedactor.Redact(snapshot.Description) })
                .ToList(),
            BackupList backups => backups with
            {
                Items = [.. backups.Items.Select(item => item with { Notes = ViewerRedactor.Redact(item.Notes) })],
            },
            TaskLog log => log with
            {
                Exit = ViewerRedactor.Redact(log.Exit),
                Lines = [.. log.Lines.Select(line => ViewerRedactor.Redact(line))],
            },
            _ => response,
        };

    private static PendingConfigEntry RedactEntry(PendingConfigEntry entry) =>
        entry with
        {
            Value = ViewerRedactor.Redact(entry.Value),
            Pending = ViewerRedactor.Redact(entry.Pending),
        };
}
