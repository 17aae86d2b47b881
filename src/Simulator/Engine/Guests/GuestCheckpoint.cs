namespace Jarvis.Simulator.Engine;

/// <summary>Remembers a running guest's memory size, software and snapshots, so that an experiment can be repeated.</summary>
internal sealed class GuestCheckpoint(VirtualCluster cluster, VirtualGuest guest)
{
    private readonly string? memory = guest.Config["memory"];
    private readonly PackageState packages = guest.Packages;
    private readonly AppVersions appVersions = guest.AppVersions;
    private readonly FileChanges fileChanges = guest.FileChanges;
    private readonly HashSet<string> snapshots = [.. guest.Snapshots.Select(snapshot => snapshot.Name)];

    /// <summary>Also starts the guest if its node is up. Does nothing if the guest was deleted.</summary>
    public void Restore()
    {
        using var scope = cluster.Enter();
        if (cluster.FindGuest(guest.VmId) != guest)
        {
            return;
        }

        while (guest.Snapshots.FindLast(snapshot => !snapshots.Contains(snapshot.Name)) is { } added)
        {
            SnapshotService.RemoveFromSnapshotTree(guest, added);
        }

        guest.Config.Revert("memory");
        guest.Config["memory"] = memory;
        guest.Packages = packages;
        guest.AppVersions = appVersions;
        guest.FileChanges = fileChanges;
        guest.Refresh();
        if (!guest.Running && cluster.Nodes[guest.Node].IsResponding)
        {
            cluster.Power.PowerOn(guest);
        }
    }
}
