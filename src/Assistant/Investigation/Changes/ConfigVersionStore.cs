using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Assistant.Investigation;

/// <summary>Stores configuration versions in <c>jarvis.db</c>. It does not filter by scope.</summary>
internal sealed class ConfigVersionStore(AppDb db) : IGuestData
{
    [Limit("Stored versions per configuration")]
    public const int MaxVersionsPerSubject = 100;
    public const int MaxRowsPerQuery = 1_000;

    [Limit("Retention of a configuration's version after it was last current")]
    public static readonly TimeSpan Retention = TimeSpan.FromDays(90);

    public Task<ConfigVersionEntity?> GetLatestAsync(
        string cluster,
        ConfigSubject subject,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            context => GetVersions(context, cluster, subject).OrderByDescending(e => e.Id).FirstOrDefault(),
            cancellationToken
        );

    public Task DeleteAsync(GuestKey guest, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var subject = ConfigSubject.ForGuest(guest.Vmid);
                GetVersions(context, guest.Cluster, subject).ExecuteDelete();
                GetVersions(context, guest.Cluster, subject with { Kind = ConfigKind.Setting }).ExecuteDelete();
            },
            cancellationToken
        );

    /// <summary>Returns the time from which changes are known, or null if there is no version.</summary>
    public Task<DateTimeOffset?> GetHistoryStartAsync(
        string cluster,
        ConfigSubject subject,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            context => GetVersions(context, cluster, subject).OrderBy(e => e.Id).FirstOrDefault()?.At,
            cancellationToken
        );

    /// <summary>Lists the changes and boots that overlap the query's period, newest first.</summary>
    /// <remarks><paramref name="node"/> is the queried node, or the node of the queried guest.</remarks>
    public Task<List<ConfigVersionEntity>> ListAsync(
        ChangeQuery query,
        string? node,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            context =>
            {
                var (cluster, since, until, _, _, _) = query;
                var rows = context
                    .Set<ConfigVersionEntity>()
                    .Where(e => e.Cluster == cluster && e.At >= since && (e.NotBefore ?? e.At) <= until)
                    .Where(e =>
                        e.PreviousSettings != null || e.Kind == ConfigKind.Boot || e.Kind == ConfigKind.Setting
                    );
                if (query.Vmid is { } vmid)
                {
                    var name = ConfigSubject.ForGuest(vmid).Name;
                    rows = rows.Where(e =>
                        e.Kind == ConfigKind.Guest || e.Kind == ConfigKind.Setting
                            ? e.Name == name
                            : e.Node == null || e.Node == node
                    );
                }
                else if (node is not null)
                {
                    rows = rows.Where(e => e.Node == null || e.Node == node);
                }

                return rows.OrderByDescending(e => e.At).Take(MaxRowsPerQuery).ToList();
            },
            cancellationToken
        );

    public Task AddAsync(ConfigVersionEntity version, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                context.Insert(version);
                var versions = GetVersions(context, version.Cluster, new(version.Kind, version.Name));
                var newestExcess = versions
                    .OrderByDescending(e => e.Id)
                    .Select(e => e.Id)
                    .Skip(MaxVersionsPerSubject)
                    .FirstOrDefault();
                versions.Where(e => e.Id <= newestExcess).ExecuteDelete();
            },
            cancellationToken
        );

    public Task UpdateAsync(long id, string settings, string? user, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                context
                    .Set<ConfigVersionEntity>()
                    .Where(e => e.Id == id)
                    .ExecuteUpdate(setters =>
                        setters.SetProperty(e => e.Settings, settings).SetProperty(e => e.User, user)
                    );
            },
            cancellationToken
        );

    /// <summary>Saves when versions were last seen, and deletes those that were not seen within the retention.</summary>
    public Task MaintainAsync(
        IReadOnlyList<(long Id, DateTimeOffset SeenAt)> seen,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            context =>
            {
                var versions = context.Set<ConfigVersionEntity>();
                foreach (var (id, seenAt) in seen)
                {
                    versions
                        .Where(e => e.Id == id && e.SeenAt < seenAt)
                        .ExecuteUpdate(setters => setters.SetProperty(e => e.SeenAt, seenAt));
                }

                var cutoff = now - Retention;
                versions.Where(e => e.SeenAt < cutoff).ExecuteDelete();
            },
            cancellationToken
        );

    private static IQueryable<ConfigVersionEntity> GetVersions(
        AppDbContext context,
        string cluster,
        ConfigSubject subject
    )
    {
        var (kind, name) = subject;
        return context.Set<ConfigVersionEntity>().Where(e => e.Cluster == cluster && e.Kind == kind && e.Name == name);
    }
}
