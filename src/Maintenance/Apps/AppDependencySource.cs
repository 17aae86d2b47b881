using System.Data.Common;
using System.Net;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Apps;

/// <summary>Adds the discovered apps, their shared networks and the addresses of their guests to the dependency map.</summary>
internal sealed class AppDependencySource(AppInventory inventory) : IDependencySource
{
    private const int DnsPort = 53;

    public async Task<FeatureDependencies> ListAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        try
        {
            await inventory.LoadAsync(cancellationToken);
        }
        catch (DbException)
        {
            // A shutdown must go on without the database. It then uses only what Proxmox reports.
            return new([]);
        }

        var guests = (
            from guest in cluster.Unfiltered.View.Guests
            let record = inventory.Find(cluster.Key, guest)
            where record is not null
            select (View: guest, Record: record)
        ).ToList();
        return new([.. guests.SelectMany(guest => ListDependencies(guest.View, guest.Record))])
        {
            Addresses =
            [
                .. from guest in guests
                where guest.Record.Address is not null
                select (guest.View.Vmid, guest.Record.Address!),
            ],
            DnsServers =
            [
                .. from guest in guests
                where guest.Record.Apps.SelectMany(app => app.Ports).Any(IsPublicDnsPort)
                select guest.View.Vmid,
            ],
        };
    }

    private static IEnumerable<Dependency> ListDependencies(GuestView guest, GuestAppRecord record)
    {
        foreach (var app in record.Apps)
        {
            yield return new(ToResource(app), MapResource.Guest(guest));
            foreach (var provider in record.Apps.Where(other => app.Container?.UsesNetworkOf(other.Container) is true))
            {
                yield return new(ToResource(app), ToResource(provider), DependencyKind.Network);
            }
        }

        MapResource ToResource(GuestApp app) =>
            MapResource.App(
                guest.Vmid,
                AppText.CreateId(record.Cluster, guest.Vmid, app.Kind, app.Name),
                AppText.GetDisplayName(app.Name)
            );
    }

    // systemd-resolved listens on a loopback address in many guests.
    private static bool IsPublicDnsPort(AppPort port) =>
        port.Port == DnsPort && !(IPAddress.TryParse(port.Address, out var address) && IPAddress.IsLoopback(address));
}
