using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Apps;
using Jarvis.Maintenance.Backups;
using Jarvis.Platform.Core;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Assistant.Investigation;

/// <summary>
/// Collects the lab record within the caller's scope, from what other features keep current. It queries a guest only if
/// no cache has it yet.
/// </summary>
internal sealed class LabRecordReader(
    ChangeSourceReader configReader,
    GuestAddressCache addresses,
    AppReader apps,
    MonitoredBackups backups,
    DependencyMapReader maps,
    ChangeTimeline timeline,
    TimeProvider time
)
{
    [Limit("Days of changes in the lab record")]
    private const int ChangeDays = 7;
    private const int MaxParallelReads = 2;

    [Limit("Time for which the lab record waits for configurations that Jarvis has not read yet")]
    private static readonly TimeSpan MaxConfigWait = TimeSpan.FromSeconds(8);

    /// <param name="clusters">The clusters that the caller may see.</param>
    /// <param name="part">One part, or null for all.</param>
    /// <param name="cancellationToken">Cancels the read.</param>
    public async Task<LabRecord> ReadAsync(
        IReadOnlyList<LiveCluster> clusters,
        LabPart? part,
        CancellationToken cancellationToken
    )
    {
        var records = await Task.WhenAll(
            clusters.Select(cluster => ReadClusterAsync(cluster, part, cancellationToken))
        );
        return new(time.GetUtcNow(), records);
    }

    private async Task<LabCluster> ReadClusterAsync(
        LiveCluster cluster,
        LabPart? only,
        CancellationToken cancellationToken
    )
    {
        var view = cluster.Current.View;
        var title = $"{cluster.Entry.Name} (key {cluster.Key})";
        var problem = cluster.Entry.Paused
            ? "The cluster is paused, so this may be outdated."
            : TargetResolver.GetReadProblem(cluster)?.Reason;
        if (view.Header.ObservedAt is null)
        {
            return new(title, problem, [], IsPending: false);
        }

        var views = view.Guests.Where(guest => !guest.Missing).OrderBy(guest => guest.Vmid).ToList();
        var known = new GuestAddressList([], 0);
        var hasAllConfigs = true;
        if (only is null or LabPart.Guests or LabPart.Dependencies)
        {
            hasAllConfigs = problem is not null || await ReadMissingConfigsAsync(cluster, views, cancellationToken);
            known = await addresses.GetAsync(cluster, null, cancellationToken);
        }

        var guests = CreateGuests(cluster, views, known);
        List<LabTable> tables = [];
        foreach (var part in Enum.GetValues<LabPart>().Where(part => only is null || part == only))
        {
            tables.Add(
                part switch
                {
                    LabPart.Nodes => LabTables.CreateNodes(view),
                    LabPart.Guests => LabTables.CreateGuests(guests),
                    LabPart.Apps => await ReadAppsAsync(cluster, cancellationToken),
                    LabPart.Storages => LabTables.CreateStorages(view),
                    LabPart.Backups => LabTables.CreateBackups(guests, backups.GetVerdicts(cluster)),
                    LabPart.Dependencies => await ReadDependenciesAsync(cluster, guests, known, cancellationToken),
                    _ => await ReadChangesAsync(cluster, cancellationToken),
                }
            );
        }

        return new(title, problem, tables, IsPending: !hasAllConfigs || known.Pending > 0);
    }

    private static LabTable CreateUnread(string title, string reason) => new(title, [], []) { Gaps = [reason] };

    private static List<LabGuest> CreateGuests(LiveCluster cluster, List<GuestView> guests, GuestAddressList known)
    {
        var reported = known.Items.ToDictionary(item => item.Vmid, item => item.Addresses);
        return guests.ConvertAll(guest =>
        {
            var profile = cluster.Configs.FindProfile(guest.Vmid);
            var all = (reported.GetValueOrDefault(guest.Vmid) ?? []).Union(
                profile?.StaticAddresses ?? [],
                StringComparer.Ordinal
            );
            return new LabGuest(guest, profile, [.. all]);
        });
    }

    /// <summary>The change history reaches every guest by itself, but needs a while after a start.</summary>
    /// <returns>False if the time ran out.</returns>
    private async Task<bool> ReadMissingConfigsAsync(
        LiveCluster cluster,
        List<GuestView> guests,
        CancellationToken cancellationToken
    )
    {
        // The guests are in the caller's scope, and the cache is shared.
        using var unscoped = AmbientScope.Enter(null);
        using var limit = new TimeoutSource(MaxConfigWait, time, cancellationToken);
        try
        {
            await Parallel.ForEachAsync(
                guests.Where(guest => !cluster.Configs.Contains(guest.Vmid)),
                new ParallelOptions { MaxDegreeOfParallelism = MaxParallelReads, CancellationToken = limit.Token },
                async (guest, token) =>
                    await configReader.ReadConfigAsync(cluster, ConfigSubject.ForGuest(guest.Vmid), token)
            );
            return true;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return false;
        }
    }

    private async Task<LabTable> ReadAppsAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        try
        {
            return LabTables.CreateApps(await apps.ListAsync([cluster], null, cancellationToken));
        }
        catch (DbException)
        {
            return CreateUnread("Apps", "The apps are unknown, because Jarvis's database cannot be read.");
        }
    }

    private async Task<LabTable> ReadDependenciesAsync(
        LiveCluster cluster,
        List<LabGuest> guests,
        GuestAddressList known,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var map = await maps.ReadKnownAsync(cluster, known, cancellationToken);
            return LabTables.CreateDependencies(cluster, guests, map);
        }
        catch (InvalidOperationException)
        {
            return CreateUnread("Dependencies", "The dependencies are unknown while the cluster is not connected.");
        }
    }

    private async Task<LabTable> ReadChangesAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var query = new ChangeQuery(cluster.Key, now.AddDays(-ChangeDays), now, Limit: ChangeTimeline.MaxLimit);
        return LabTables.CreateChanges(await timeline.GetAsync(query, cancellationToken), ChangeDays);
    }
}
