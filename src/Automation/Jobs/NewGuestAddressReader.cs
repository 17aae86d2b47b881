using Jarvis.Integrations.Clusters;

namespace Jarvis.Automation.Jobs;

/// <summary>Adds the IP addresses of the guests that a job has created to its report.</summary>
internal sealed class NewGuestAddressReader(
    LiveClusters clusters,
    ClusterClients clients,
    GuestSystemReader system,
    GuestAddressCache cache,
    TimeProvider time
)
{
    [Limit("Time for which a finished job waits for the DHCP address of a new container")]
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(2);

    /// <summary>Waits briefly for the new containers, which get an address within seconds. A VM takes far longer.</summary>
    public async Task WaitAsync(JobReport report, CancellationToken cancellationToken)
    {
        var startedAt = time.GetTimestamp();
        foreach (var (cluster, guest) in ListRunning(report).Where(entry => entry.Guest.Type is GuestType.Container))
        {
            while (
                !cancellationToken.IsCancellationRequested
                && time.GetElapsedTime(startedAt) < MaxWait
                && clients.Find(cluster) is { } connection
                && await system.ReadAddressesAsync(cluster, connection.Client, guest) is { Value: [] }
            )
            {
                await Task.Delay(RetryInterval, time, cancellationToken)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    public async Task<JobReport> AddAsync(JobReport report, CancellationToken cancellationToken)
    {
        List<NewGuestAddress> found = [];
        foreach (var guests in ListRunning(report).GroupBy(entry => entry.Cluster, entry => entry.Guest))
        {
            var vmids = guests.Select(guest => guest.Vmid).ToHashSet();
            var (addresses, _) = await cache.GetAsync(guests.Key, vmids, cancellationToken);
            found.AddRange(
                from guest in guests
                join entry in addresses on guest.Vmid equals entry.Vmid
                where entry.Addresses.Count > 0
                select new NewGuestAddress(guest.DisplayName, entry.Addresses[0])
            );
        }

        return found.Count == 0 ? report : report with { GuestAddresses = found };
    }

    private IEnumerable<(LiveCluster Cluster, GuestView Guest)> ListRunning(JobReport report)
    {
        foreach (var created in report.NewGuests)
        {
            if (
                clusters.Find(created.Cluster) is { } cluster
                && cluster.Current.Guest(created.Vmid) is { Status: GuestStatus.Running } guest
            )
            {
                yield return (cluster, guest);
            }
        }
    }
}
