using System.Data.Common;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.EntityFrameworkCore;
using DeletedAccounts = Jarvis.Safety.DeletedAccounts;

namespace Jarvis.Monitoring.Problems;

/// <summary>Stores autonomy rules and maintenance windows. Each change is also posted as an event.</summary>
internal sealed class RemediationRuleStore(AppDb db, EventLog events, TimeProvider time) : IClusterData, IAccountData
{
    [Limit("Maintenance windows that have not ended")]
    internal const int MaxWindows = 500;

    [Limit("Maintenance windows per user that have not ended")]
    internal const int MaxWindowsPerUser = 250;

    /// <summary>Ended windows are kept for a while, so that users can look up why an alert was suppressed.</summary>
    private static readonly TimeSpan EndedWindowRetention = TimeSpan.FromDays(30);
    private volatile IReadOnlyList<MaintenanceWindow> _cachedWindows = [];

    string IClusterData.Description => "Settings for automatic fixes and runbooks, and maintenance windows";

    bool IClusterData.IsDeletedOnAdd => true;

    /// <exception cref="DbException">The database cannot be read.</exception>
    public Task<AutonomyRules> GetRulesAsync(string cluster, CancellationToken cancellationToken) =>
        db.ReadAsync(context => ReadRules(context, cluster), cancellationToken);

    /// <summary>Updates the rules of a cluster atomically.</summary>
    /// <exception cref="DbException">The database cannot be written.</exception>
    public async Task<AutonomyRules> UpdateRulesAsync(
        string cluster,
        Func<AutonomyRules, AutonomyRules> change,
        string user,
        string summary,
        CancellationToken cancellationToken
    )
    {
        var updated = await db.WriteAsync(
            context =>
            {
                var rules = change(ReadRules(context, cluster));
                var json = JsonSerializer.Serialize(rules, RemediationRuleJson.Default.AutonomyRules);
                context.Upsert(new AutonomyRulesEntity { Cluster = cluster, Json = json });
                return rules;
            },
            cancellationToken
        );
        PostEvent(
            "monitor.autonomy",
            cluster,
            null,
            user,
            summary,
            JsonSerializer.SerializeToElement(updated, RemediationRuleJson.Default.AutonomyRules)
        );
        return updated;
    }

    /// <summary>Returns the active, scheduled and recently ended windows, newest first.</summary>
    /// <exception cref="DbException">The database cannot be read.</exception>
    public Task<IReadOnlyList<MaintenanceWindow>> GetWindowsAsync(CancellationToken cancellationToken) =>
        db.ReadCachedAsync<IReadOnlyList<MaintenanceWindow>>(
            static context =>
                ReadWindows(context).OrderByDescending(w => w.From).ThenBy(w => w.Id, StringComparer.Ordinal).ToList(),
            cancellationToken
        );

    /// <summary>Returns the windows, or the last known ones if the database cannot be read.</summary>
    public async Task<IReadOnlyList<MaintenanceWindow>> GetWindowsOrCachedAsync(CancellationToken cancellationToken)
    {
        try
        {
            return _cachedWindows = await GetWindowsAsync(cancellationToken);
        }
        catch (DbException)
        {
            return _cachedWindows;
        }
    }

    /// <summary>Adds a window. Returns null if too many have not ended, in total or of this user.</summary>
    /// <exception cref="DbException">The database cannot be written.</exception>
    public async Task<MaintenanceWindow?> AddWindowAsync(MaintenanceWindow window, CancellationToken cancellationToken)
    {
        var added = await db.WriteAsync(
            context =>
            {
                var now = time.GetUtcNow();
                var cutoff = now - EndedWindowRetention;
                context.Set<MaintenanceWindowEntity>().Where(e => e.Until < cutoff).ExecuteDelete();
                var windows = ReadWindows(context).ToList();
                var open = windows.FindAll(w => !(w.Until <= now));
                if (open.Count >= MaxWindows || open.Count(w => w.By == window.By) >= MaxWindowsPerUser)
                {
                    return false;
                }

                // Ended windows make room, so that one user's history does not block the others.
                if (windows.Count >= MaxWindows)
                {
                    var oldestId = windows.Where(w => w.Until <= now).MinBy(w => w.Until)!.Id;
                    context.Set<MaintenanceWindowEntity>().Where(e => e.Id == oldestId).ExecuteDelete();
                }

                SaveWindow(context, window);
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
        var now = time.GetUtcNow();
        if (
            (await GetWindowsAsync(cancellationToken)).FirstOrDefault(w => w.Id == id) is not { } window
            || window.Until <= now
        )
        {
            return null;
        }

        // A window that has not started yet ends up with zero length.
        var ended = window with { Until = now, From = window.From < now ? window.From : now };
        await db.WriteAsync(context => SaveWindow(context, ended), cancellationToken);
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
    public Task ReplaceWindowsAsync(IReadOnlyList<MaintenanceWindow> windows, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                context.Set<MaintenanceWindowEntity>().ExecuteDelete();
                foreach (var window in windows)
                {
                    SaveWindow(context, window);
                }
            },
            cancellationToken
        );

    public static string NewId() => RandomNumberGenerator.GetHexString(16, lowercase: true);

    public void DeleteRows(AppDbContext context, string key)
    {
        context.Set<AutonomyRulesEntity>().Where(e => e.Cluster == key).ExecuteDelete();
        var windowIds = ReadWindows(context).Where(w => w.Cluster == key).Select(w => w.Id).ToList();
        context.Set<MaintenanceWindowEntity>().Where(e => windowIds.Contains(e.Id)).ExecuteDelete();
    }

    /// <summary>The windows of a deleted account stay in effect.</summary>
    void IAccountData.DeleteRows(AppDbContext context, string userName)
    {
        foreach (var window in ReadWindows(context).Where(w => w.By == userName).ToList())
        {
            SaveWindow(context, window with { By = DeletedAccounts.FormatName(userName) });
        }
    }

    private static IEnumerable<MaintenanceWindow> ReadWindows(AppDbContext context) =>
        context
            .Set<MaintenanceWindowEntity>()
            .Select(e => e.Json)
            .AsEnumerable()
            .Select(json => JsonSerializer.Deserialize(json, RemediationRuleJson.Default.MaintenanceWindow)!);

    private static AutonomyRules ReadRules(AppDbContext context, string cluster) =>
        context.Find<AutonomyRulesEntity>(cluster) is { } row
            ? JsonSerializer.Deserialize(row.Json, RemediationRuleJson.Default.AutonomyRules)!
            : new();

    private static void SaveWindow(AppDbContext context, MaintenanceWindow window) =>
        context.Upsert(
            new MaintenanceWindowEntity
            {
                Id = window.Id,
                Until = window.Until,
                Json = JsonSerializer.Serialize(window, RemediationRuleJson.Default.MaintenanceWindow),
            }
        );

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
[JsonSerializable(typeof(AutonomyRules))]
[JsonSerializable(typeof(MaintenanceWindow))]
internal sealed partial class RemediationRuleJson : JsonSerializerContext;
