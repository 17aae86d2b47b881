using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Safety;

namespace Jarvis.Server.Showcase;

/// <summary>Fills a node's storage with backups of one guest, as a job without retention would.</summary>
internal sealed class FullDiskScene(
    DemoSimulator demo,
    IncidentStore incidents,
    RunbookToolInvoker invoker,
    TimeProvider time
) : IncidentScene(incidents, invoker, time)
{
    private const string StorageName = "local";
    private const double Usage = 0.97;

    /// <summary>One more than the fix keeps.</summary>
    private static readonly int[] AgesInDays = [8, 15, 22];

    public override string Id => "disk";

    public override string Title => "Fill a disk";

    public override string Summary => "Jarvis finds what can go, and asks first.";

    public override IReadOnlyList<string> Stages => ["Fill", "Detect", "Explain", "Clean up", "Verify"];

    public override bool CrossesThreshold => true;

    public override async Task<SceneRun> StartAsync(
        LiveCluster cluster,
        SceneTargets targets,
        CancellationToken cancellationToken
    )
    {
        var guest = await PickGuestAsync(
            cluster,
            targets.Backups,
            candidate => cluster.Current.Storage(GetStorageId(candidate))?.Ref.ToString(),
            cancellationToken
        );
        var id = GetStorageId(guest);
        if (cluster.Current.Storage(id) is not { Used: { } used, Total: { } total } storage || used >= total * Usage)
        {
            throw new WrongStateException($"This scene needs free space on the storage {id}.");
        }

        var startedAt = Now;
        await StoreBackupsAsync(guest, AgesInDays, (long)((total * Usage) - used) / AgesInDays.Length);
        return new(
            (_, token) =>
                ReadAsync(
                    cluster,
                    storage.Ref,
                    startedAt,
                    $"Old backups of {guest.DisplayName} have filled {id}.",
                    Describe,
                    token
                ),
            () => StoreBackupsAsync(guest, [], bytes: 1)
        );

        string Describe(Incident _)
        {
            var free = cluster.Current.Storage(id) is { } current ? current.Free : null;
            var result = free is { } bytes ? $" {id} has {Sizes.FormatGib(bytes)} free again." : "";
            return $"Jarvis deleted the oldest backup of {guest.DisplayName} and kept the newest two.{result}";
        }
    }

    private static string GetStorageId(GuestView guest) => $"{guest.Node}/{StorageName}";

    /// <summary>Replaces the guest's backups on the storage. They stay after the fault is cleared.</summary>
    private async Task StoreBackupsAsync(GuestView guest, int[] agesInDays, long bytes)
    {
        var parameters = new Dictionary<string, string>
        {
            ["vmid"] = PlanText.FormatNumber(guest.Vmid),
            ["ages"] = string.Join(',', agesInDays),
            ["bytes"] = bytes.ToString(CultureInfo.InvariantCulture),
        };
        var clearFault = await demo.AddFaultAsync("backups-stored", StorageName, parameters);
        await clearFault();
    }
}
