using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations.ProxmoxSettings;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>The changes of Proxmox settings in the consistency test.</summary>
internal static class SettingSteps
{
    /// <summary>Neither a new storage nor a removed one may leave a problem behind.</summary>
    public static async Task<string?> ToggleStorageAsync(ConsistencyWorld world)
    {
        await world.Rig.Cluster.EnableSettingFamiliesAsync();
        var line = world.Rig.Snapshot.View.Storages.Any(storage => storage is { Name: "isos", Missing: false })
            ? "DELETE /storage/isos"
            : """POST /storage {"storage":"isos","type":"nfs","server":"10.0.0.6","export":"/isos","content":"iso"}""";
        return await world.TryRunAsync(SettingCall.Tool, SettingRig.Arguments(line)) ? line : null;
    }
}
