using System.Net;
using System.Text.Json;
using Jarvis.Maintenance.Updates;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Updates;

/// <summary>Starts guest updates on a <see cref="ToolRig"/>, and waits for their results.</summary>
internal static class GuestUpdateRig
{
    public const string Tool = "safe_update_guest";

    public static TimeSpan ClockStep { get; } = TimeSpan.FromSeconds(1);

    /// <summary>Approves an update of one guest, and returns its result.</summary>
    public static async Task<GuestUpdate> UpdateAsync(ToolRig rig, object args)
    {
        var auditId = (await rig.ApproveAsync(Tool, args)).GetProperty("auditId").GetString();
        return await WaitForAsync(rig, u => u.AuditId == auditId && !u.IsUnfinished());
    }

    public static void AssertResult(GuestUpdate update, GuestUpdateState state, params string[] parts) =>
        Assert.True(
            update.State == state && parts.All(part => update.Message!.Contains(part, StringComparison.Ordinal)),
            $"{update.State}: {update.Message}"
        );

    public static void AssertContainsAll(string text, params string[] parts) =>
        Assert.True(parts.All(part => text.Contains(part, StringComparison.Ordinal)), text);

    /// <summary>Makes a guest's apps unreachable, without which it is never rolled back automatically.</summary>
    public static void ListenOnLoopback(ToolRig rig, int vmid) =>
        rig.AccessGuest(vmid, guest =>
            guest.Apps = [.. guest.Apps.Select(app => app with { Ports = [.. app.Ports.Select(ToLoopback)] })]
        );

    /// <summary>The apps of ci (104) listen only on loopback.</summary>
    public static async Task<ToolRig> StartAsync(params int[] guestsWithCheck)
    {
        var rig = new ToolRig
        {
            Cluster = await ClusterRig.StartAsync(
                [1],
                [("Auth:AccessMinutes", "60")],
                workers: WorkerGroups.Incidents | WorkerGroups.Automation | WorkerGroups.Backups | WorkerGroups.Apps
            ),
        };
        await rig.SetKeywordAsync();
        ListenOnLoopback(rig, 104);
        foreach (var vmid in guestsWithCheck)
        {
            await AddCheckAsync(rig, vmid);
        }

        return rig;
    }

    public static async Task AddCheckAsync(ToolRig rig, int vmid)
    {
        var check = new
        {
            vmid,
            settings = new
            {
                name = "Web",
                kind = "systemd",
                target = "nginx",
                timeoutSeconds = 30,
            },
        };
        var (status, _) = await rig.SendAsync(JsonSerializer.Serialize(check), path: "/api/service-checks");
        Assert.Equal(HttpStatusCode.Created, status);
    }

    /// <summary>Starts an update that breaks the guest, and returns when its checks begin.</summary>
    public static async Task<GuestUpdate> StartBadUpdateAsync(ToolRig rig, int vmid = 104)
    {
        await rig.FaultAsync("guest-bad-upgrade", $"{vmid}");
        await rig.ApproveAsync(Tool, new { guest = vmid, check_timeout_s = 90 });
        return await WaitForAsync(rig, u => u.Step is GuestUpdateStep.Verify);
    }

    public static Task<GuestUpdate> WaitForEndAsync(ToolRig rig, int vmid) =>
        WaitForAsync(rig, u => u.Vmid == vmid && !u.IsUnfinished());

    public static async Task<GuestUpdate> WaitForAsync(ToolRig rig, Func<GuestUpdate, bool> condition)
    {
        GuestUpdate? match = null;
        await AdvanceUntilAsync(rig, "/api/guest-updates", response =>
        {
            match = response.Deserialize(GuestUpdatesJson.Default.GuestUpdateList)!.Items.FirstOrDefault(condition);
            return match is not null;
        });
        return match!;
    }

    public static Task WaitForEventAsync(ToolRig rig, string type) =>
        AdvanceUntilAsync(rig, "/api/events", response =>
            response.GetRawText().Contains(type, StringComparison.Ordinal)
        );

    public static async Task AdvanceUntilAsync(ToolRig rig, string path, Func<JsonElement, bool> condition)
    {
        var time = rig.Cluster.Server.Time;
        var deadline = time.GetUtcNow().AddMinutes(45);
        while (await rig.Cluster.RequestAsync(path) is var response && !condition(response))
        {
            Assert.True(time.GetUtcNow() < deadline, response.ToString());
            await rig.TickAsync();
            time.Advance(ClockStep);
        }
    }

    public static async Task<int> CountRollbacksAsync(ToolRig rig, string node, string type = "qmrollback") =>
        (await rig.GetFromProxmoxAsync($"/nodes/{node}/tasks?source=all&typefilter={type}")).GetArrayLength();

    private static string ToLoopback(string port) =>
        $"127.0.0.1:{port.Split(':').First(part => !part.Contains('.', StringComparison.Ordinal))}";
}
