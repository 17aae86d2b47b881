using System.Text.Json;
using Jarvis.Server.Tests.Maintenance.Backups;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>Changes spare (105), a stopped VM, and files (106), a stopped container, directly in Proxmox.</summary>
internal static class ReuseRig
{
    public const int Vm = 105;
    public const int Container = 106;
    private const string Template = "local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst";

    public static string GetPath(int vmid) => $"{GetCollection(vmid)}/{vmid}";

    public static string GetName(int vmid) => vmid == Vm ? "spare" : "files";

    /// <summary>Returns the backup's volume.</summary>
    public static async Task<string> BackUpAsync(this ToolRig rig, int vmid)
    {
        await rig.RunInProxmoxAsync(HttpMethod.Post, "/nodes/pve3/vzdump", ("vmid", $"{vmid}"), ("storage", "nfs"));
        var backups = await rig.GetFromProxmoxAsync($"/nodes/pve3/storage/nfs/content?content=backup&vmid={vmid}");
        return backups
            .EnumerateArray()
            .MaxBy(row => row.GetProperty("ctime").GetInt64())
            .GetProperty("volid")
            .GetString()!;
    }

    public static Task DestroyAsync(this ToolRig rig, int vmid) =>
        rig.RunInProxmoxAsync(HttpMethod.Delete, GetPath(vmid));

    /// <summary>Creates a guest in the pool prod.</summary>
    public static Task CreateAsync(this ToolRig rig, int vmid, string name, params (string, string)[] more)
    {
        (string, string)[] settings =
            vmid == Vm
                ? [("name", name), ("scsi0", "local-lvm:1")]
                : [("hostname", name), ("ostemplate", Template), ("rootfs", "local-lvm:1"), ("unprivileged", "1")];
        return rig.RunInProxmoxAsync(
            HttpMethod.Post,
            GetCollection(vmid),
            [("vmid", $"{vmid}"), ("pool", "prod"), .. settings, .. more]
        );
    }

    public static Task RestoreAsync(
        this ToolRig rig,
        int original,
        string volume,
        int vmid,
        params (string, string)[] more
    )
    {
        (string, string)[] source = original == Vm ? [("archive", volume)] : [("ostemplate", volume), ("restore", "1")];
        return rig.RunInProxmoxAsync(
            HttpMethod.Post,
            GetCollection(original),
            [("vmid", $"{vmid}"), ("storage", "local-lvm"), .. source, .. more]
        );
    }

    public static async Task RestartAsync(this ToolRig rig, Func<Task> whileStopped)
    {
        await rig.Cluster.RestartAsync(whileStopped);
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, view => view.Header.ObservedAt is not null);
    }

    /// <summary>Makes Jarvis read the guest's configuration, as its background work does within minutes.</summary>
    public static Task LookAtAsync(this ToolRig rig, int vmid) =>
        rig.GetAsync($"/api/clusters/lab1/changes?vmid={vmid}");

    public static async Task<JsonElement> GetAsync(this ToolRig rig, string path, string? bearer = null)
    {
        var (status, answer) = await rig.SendAsync("", bearer, path, method: HttpMethod.Get);
        Assert.True(status is System.Net.HttpStatusCode.OK, $"{path}: {status} {answer}");
        return answer;
    }

    public static async Task<JsonElement> GetCoverageAsync(this ToolRig rig, int vmid) =>
        (await rig.GetAsync("/api/backups/coverage"))
            .List()
            .Single(guest => guest.GetProperty("vmid").GetInt32() == vmid);

    public static async Task<List<int>> ListLostAsync(this ToolRig rig) =>
        [
            .. (await rig.GetAsync("/api/backups/coverage"))
                .List("absentGuests")
                .Select(guest => guest.GetProperty("vmid").GetInt32()),
        ];

    public static List<JsonElement> List(this JsonElement answer, string name = "items") =>
        [.. answer.GetProperty(name).EnumerateArray()];

    private static string GetCollection(int vmid) => vmid == Vm ? "/nodes/pve3/qemu" : "/nodes/pve3/lxc";
}
