using System.Data.Common;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

internal sealed record StoredAutonomyRules(string Cluster, AutonomyRules Rules);

/// <summary>Stores autonomy rules and maintenance windows. Each change is also posted as an event.</summary>
internal sealed class RemediationRuleStore(
    Documents<StoredAutonomyRules> autonomy,
    Documents<MaintenanceWindow> windows,
    EventLog events,
    TimeProvider time
)
{
    [Limit("Maintenance windows that have not ended")]
    internal const int MaxWindows = 500;

    [Limit("Maintenance windows per user that have not ended")]
    internal const int MaxWindowsPerUser = 250;

    /// <summary>Ended windows are kept for a while, so that users can look up why an alert was suppressed.</summary>
    private static readonly TimeSpan EndedWindowRetention = TimeSpan.FromDays(30);

    public static DocumentKind<StoredAutonomyRules> AutonomyKind { get; } =
        new("autonomy-rules", RemediationRuleJson.Default.StoredAutonomyRules)
        {
            Id = stored => stored.Cluster,
            Default = cluster => new(cluster, new()),
            IsEditable = true,
            Cluster = stored => stored.Cluster,
            ClusterLabel = "Settings for automatic fixes and runbooks",
            IsDeletedOnAdd = true,
        };

    /// <summary>The windows of a deleted account stay in effect.</summary>
    public static DocumentKind<MaintenanceWindow> WindowKind { get; } =
        new("maintenance-window", RemediationRuleJson.Default.MaintenanceWindow)
        {
            Id = window => window.Id,
            Cluster = window => window.Cluster,
            ClusterLabel = "Maintenance windows",
            IsDeletedOnAdd = true,
            WithoutAccount = (window, user) =>
                window.By == user ? window with { By = DeletedAccounts.FormatName(user) } : window,
        };

    /// <exception cref="DbException">The database cannot be read.</exception>
    public async Task<AutonomyRules> GetRulesAsync(string cluster, CancellationToken cancellationToken) =>
        (await autonomy.GetAsync(cluster, cancellationToken)).Rules;

    /// <summary>Updates the rules of a cluster atomically. It can be refused only if a form passes the version it loaded.</summary>
    /// <exception cref="DbException">The database cannot be written.</exception>
    public async Task<Result<Versioned<StoredAutonomyRules>, ApiError>> UpdateRulesAsync(
        string cluster,
        long? version,
        Func<AutonomyRules, AutonomyRules> change,
        string user,
        string summary,
        CancellationToken cancellationToken
    )
    {
        var saved = await autonomy.EditAsync(
            cluster,
            version,
            stored => stored with { Rules = change(stored.Rules) },
            cancellationToken
        );
        if (!saved.Failed)
        {
            var rules = saved.Value.Value.Rules;
            var data = JsonSerializer.SerializeToElement(rules, RemediationRuleJson.Default.AutonomyRules);
            PostEvent("monitor.autonomy", cluster, null, user, summary, data);
        }

        return saved;
    }

    /// <summary>Returns the active, scheduled and recently ended windows, newest first.</summary>
    /// <exception cref="DbException">The database cannot be read.</exception>
    public async Task<IReadOnlyList<MaintenanceWindow>> GetWindowsAsync(CancellationToken cancellationToken) =>
        SortNewestFirst(await windows.ListAsync(cancellationToken));

    /// <summary>Returns the windows, or none if the database has never been readable.</summary>
    public IReadOnlyList<MaintenanceWindow> GetCachedWindows() => SortNewestFirst(windows.ListCached() ?? []);

    /// <summary>Adds a window. Returns null if too many have not ended, in total or of this user.</summary>
    /// <exception cref="DbException">The database cannot be written.</exception>
    public async Task<MaintenanceWindow?> AddWindowAsync(MaintenanceWindow window, CancellationToken cancellationToken)
    {
        var added = await windows.Db.WriteAsync(
            connection =>
            {
                var now = time.GetUtcNow();
                var cutoff = now - EndedWindowRetention;
                var stored = windows.List(connection);
                foreach (var expired in stored.Where(w => w.Until < cutoff))
                {
                    windows.Delete(connection, expired.Id);
                }

                stored.RemoveAll(w => w.Until < cutoff);
                var open = stored.FindAll(w => !(w.Until <= now));
                if (open.Count >= MaxWindows || open.Count(w => w.By == window.By) >= MaxWindowsPerUser)
                {
                    return false;
                }

                // Ended windows make room, so that one user's history does not block the others.
                if (stored.Count >= MaxWindows)
                {
                    windows.Delete(connection, stored.Where(w => w.Until <= now).MinBy(w => w.Until)!.Id);
                }

                windows.Save(connection, window);
                return true;
            },
            cancellationToken
        );
        if (!added)
        {
            return null;
        }

        PostEvent(
            "monitor.window",
            window.Cluster,
            window.Target,
            window.By,
            $"{window.Description}.",
            JsonSerializer.SerializeToElement(window, RemediationRuleJson.Default.MaintenanceWindow)
        );
        return window;
    }

    /// <summary>Ends a window now. Returns null if it does not exist or has already ended.</summary>
    /// <exception cref="DbException">The database cannot be written.</exception>
    public Task<MaintenanceWindow?> EndWindowAsync(string id, string user, CancellationToken cancellationToken) =>
        EndAsync(id, user, null, cancellationToken);

    /// <summary>Ends a window without a user's request, with an event that is notified.</summary>
    /// <exception cref="DbException">The database cannot be written.</exception>
    public Task ExpireWindowAsync(string id, string summary, CancellationToken cancellationToken) =>
        EndAsync(id, null, summary, cancellationToken);

    private async Task<MaintenanceWindow?> EndAsync(
        string id,
        string? user,
        string? summary,
        CancellationToken cancellationToken
    )
    {
        var ended = await windows.Db.WriteAsync(
            connection =>
            {
                var now = time.GetUtcNow();
                if (windows.Find(connection, id) is not { } window || window.Until <= now)
                {
                    return null;
                }

                // A window that has not started yet ends up with zero length.
                var from = window.From < now ? window.From : now;
                return windows.Save(connection, window with { Until = now, From = from }).Value;
            },
            cancellationToken
        );
        if (ended is null)
        {
            return null;
        }

        PostEvent(
            "monitor.window",
            ended.Cluster,
            ended.Target,
            user,
            summary ?? $"Ended the maintenance window for {ResourceRef.Parse(ended.Target).Describe()}.",
            JsonSerializer.SerializeToElement(ended, RemediationRuleJson.Default.MaintenanceWindow)
        );
        return ended;
    }

    /// <summary>Replaces all windows with a watcher's copy. Posts no event.</summary>
    /// <exception cref="DbException">The database cannot be written.</exception>
    public Task ReplaceWindowsAsync(IReadOnlyList<MaintenanceWindow> copies, CancellationToken cancellationToken) =>
        windows.Db.WriteAsync(
            connection =>
            {
                windows.DeleteAll(connection, DocumentFilter.All);
                foreach (var window in copies)
                {
                    windows.Save(connection, window);
                }
            },
            cancellationToken
        );

    public static string NewId() => RandomNumberGenerator.GetHexString(16, lowercase: true);

    private static List<MaintenanceWindow> SortNewestFirst(IEnumerable<MaintenanceWindow> unsorted) =>
        [.. unsorted.OrderByDescending(w => w.From).ThenBy(w => w.Id, StringComparer.Ordinal)];

    private void PostEvent(
        string type,
        string cluster,
        string? target,
        string? user,
        string summary,
        JsonElement data
    ) =>
        events.TryPost(
            new()
            {
                Type = type,
                Severity = user is null ? Severity.Warning : Severity.Info,
                Source = user is null ? Source.Monitor : Source.User,
                Actor = user,
                Cluster = cluster,
                Target = target == ResourceRef.Cluster ? null : target,
                Summary = summary,
                Data = data,
            }
        );
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(StoredAutonomyRules))]
[JsonSerializable(typeof(MaintenanceWindow))]
internal sealed partial class RemediationRuleJson : JsonSerializerContext;
