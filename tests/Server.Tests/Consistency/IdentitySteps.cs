using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Reports;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>A name such as "cache (103)" that no guest has had since <c>At</c>.</summary>
internal sealed record FormerName(string DisplayName, DateTimeOffset At, bool WasDeleted);

/// <summary>Renames, moves and deletes guests in Proxmox, and reuses their VMIDs. No name is used twice.</summary>
internal static class IdentitySteps
{
    /// <summary>Other steps need it, so only a fixed sequence may delete it.</summary>
    public const int Cache = 103;
    private const int Files = 106;

    public static Task<string?> RenameAsync(ConsistencyWorld world) =>
        RenameAsync(world, world.Pick(Cache, Cache, Files));

    public static Task<string?> DeleteOrReuseAsync(ConsistencyWorld world) =>
        world.Rig.Snapshot.Guest(Files) is null ? ReuseAsync(world, Files) : DeleteAsync(world, Files);

    /// <summary>Stores the guest's name in a problem, a message, recommendations and a schedule.</summary>
    public static async Task<string?> CrashWithRecordsAsync(ConsistencyWorld world)
    {
        var rig = world.Rig;
        var schedule = new
        {
            tool = "start_container",
            args = new { guest = Cache },
            schedule = "0 3 * * *",
        };
        Assert.True(await world.TryRunAsync("create_schedule", schedule));
        world.Faulted.Add(ResourceRef.Guest(Cache));
        await rig.FaultAsync("guest-crash", Format(Cache));
        await rig.WaitUntilAsync(() => rig.Alerts.Active.Any(alert => alert.Resource.Vmid == Cache), "the alert");
        await ConsistencySteps.RunHealthCheckAsync(world);
        Assert.Contains(await world.ListAsync("/api/findings"), item => item.GetText("target") == $"guest/{Cache}");
        return "cache (103), which has a schedule and recommendations, crashes";
    }

    public static async Task<string?> RenameAsync(ConsistencyWorld world, int vmid)
    {
        if (FindChangeable(world, vmid) is not { } guest)
        {
            return null;
        }

        var name = $"renamed-{world.FormerNames.Count}";
        await world.Rig.Tools.PutToProxmoxAsync(
            $"{GetPath(guest)}/config",
            (guest.Type is GuestType.Vm ? "name" : "hostname", name)
        );
        await world.Rig.WaitUntilAsync(() => world.Rig.Snapshot.Guest(vmid)?.Name == name, "the new name");
        world.FormerNames.Add(new(guest.DisplayName, world.Rig.Now, WasDeleted: false));
        return $"a user renames {guest.DisplayName} to {name} in Proxmox";
    }

    public static async Task<string?> MoveAsync(ConsistencyWorld world)
    {
        Assert.True(await world.TryRunAsync("migrate_guest", new { guest = Cache, target_node = "pve1" }));
        return "a user migrates guest 103 to pve1";
    }

    /// <summary>The guest must be stopped.</summary>
    public static async Task<string?> DeleteAsync(ConsistencyWorld world, int vmid)
    {
        if (FindChangeable(world, vmid) is not { Status: GuestStatus.Stopped } guest)
        {
            return null;
        }

        await world.Rig.Tools.SendToProxmoxAsync(HttpMethod.Delete, GetPath(guest));
        await world.Rig.WaitUntilAsync(() => world.Rig.Snapshot.Guest(vmid) is null, "the deletion");
        world.FormerNames.Add(new(guest.DisplayName, world.Rig.Now, WasDeleted: true));
        return $"a user deletes {guest.DisplayName} in Proxmox";
    }

    public static async Task<string?> ReuseAsync(ConsistencyWorld world, int vmid)
    {
        var name = $"successor-{world.FormerNames.Count}";
        var createdAt = world.Rig.Now;
        await world.Rig.Tools.PostToProxmoxAsync("/nodes/pve1/qemu", ("vmid", Format(vmid)), ("name", name));
        await world.Rig.WaitUntilAsync(() => world.Rig.Snapshot.Guest(vmid)?.Name == name, "the new guest");
        world.ReusedAt[vmid] = createdAt;
        return $"a user creates {name} ({vmid}) in Proxmox";
    }

    /// <summary>The checks read it with the other messages.</summary>
    public static async Task<string?> SendDigestAsync(ConsistencyWorld world)
    {
        var digest = world.Rig.Cluster.Server.Services.GetRequiredService<DailyDigest>();
        await digest.CreateIfDueAsync(
            TimeOnly.FromDateTime(world.Rig.Now.UtcDateTime),
            TimeZoneInfo.Utc,
            TestContext.Current.CancellationToken
        );
        var sent = (await world.ListAsync("/api/events?type=digest.ready"))[0].GetProperty("data").GetText("text");
        Assert.Contains(world.Rig.Snapshot.Guest(Cache)!.DisplayName, sent, StringComparison.Ordinal);
        Assert.All(world.FormerNames, name => Assert.DoesNotContain(name.DisplayName, sent, StringComparison.Ordinal));
        return "the daily digest is sent";
    }

    /// <summary>Jarvis learns of a lock, and of an outage of pve3, only some time after it has begun.</summary>
    private static GuestView? FindChangeable(ConsistencyWorld world, int vmid)
    {
        var guest = world.Rig.Snapshot.Guest(vmid);
        var isChangeable =
            guest is { Missing: false }
            && world.Rig.Snapshot.Node(guest.Node)!.Status is NodeStatus.Online
            && !(guest.Node is "pve3" && world.Faulted.Contains("node/pve3"))
            && world.Rig.Simulator.Cluster.Read(cluster => cluster.Guests[vmid].Lock is null);
        return isChangeable ? guest : null;
    }

    private static string GetPath(GuestView guest) =>
        $"/nodes/{guest.Node}/{(guest.Type is GuestType.Vm ? "qemu" : "lxc")}/{guest.Vmid}";

    private static string Format(int vmid) => vmid.ToString(CultureInfo.InvariantCulture);
}
