using Jarvis.Proxmox;
using Jarvis.Safety;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>Copies a guest. Only for the end of a fixed sequence: <see cref="MeasurementCheck"/> does not follow a restart.</summary>
internal static class CopySteps
{
    private const int Copy = 140;

    public static async Task<string?> RestartDuringCloneAsync(ConsistencyWorld world)
    {
        var rig = world.Rig;
        var arguments = new
        {
            guest = 100,
            name = "copy",
            new_vmid = Copy,
        };
        var bearer = await world.GetTokenAsync("admin");
        var (_, started) = await rig.Tools.CallAsync(
            "clone_guest",
            arguments,
            confirmed: true,
            bearer,
            respondAsync: true
        );
        var invoker = rig.Cluster.Server.Services.GetRequiredService<SafetyKernel>().Invoker;
        while (!invoker.ListRunning().Any(run => run.Upid is not null))
        {
            Assert.IsType<ToolOutcome.Running>(invoker.Find(started.GetText("auditId")!));
            await rig.Tools.TickAsync();
        }

        await rig.RestartAsync();
        await rig.AdvanceAsync(TimeSpan.FromMinutes(10), 5);

        var copy = GuestConfig.FromJson(await rig.Tools.GetFromProxmoxAsync($"/nodes/pve1/qemu/{Copy}/config"));
        Assert.Equal("1", copy.Networks["net0"]["link_down"]);
        return "Jarvis restarts while a user clones web (100)";
    }
}
