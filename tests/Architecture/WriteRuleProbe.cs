using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Automation.RollingUpdates;

namespace Jarvis.Architecture;

/// <summary>Writes that bypass the gate, for <see cref="WriteRuleTests"/> to find. They never run.</summary>
internal static class WriteRuleProbe
{
    internal interface IStarter
    {
        Task StartAsync(ProxmoxClient client);
    }

    public static async Task StartInLambdaAsync(ProxmoxClient client) =>
        await Task.Run(() => client.StartGuestAsync("pve1", GuestType.Qemu, 100, CancellationToken.None));

    public static Task StartThroughInterfaceAsync(IStarter starter, ProxmoxClient client) => starter.StartAsync(client);

    public static Task CallToolDirectlyAsync(ProbeTools tools, ProxmoxClient client) => tools.StartAsync(client);

    public static Task CallAcrossProjectsAsync(RollingUpdateTools tools) => tools.RollingUpdateAsync(CallOrigin.Caller);

    public static async Task StartWithRetryAsync(ProxmoxClient client)
    {
        try
        {
            await client.StartGuestAsync("pve1", GuestType.Qemu, 100, CancellationToken.None);
        }
        catch (HttpRequestException)
        {
            await StartWithRetryAsync(client);
        }
    }

    [Tool(Tier.Green, Outside = false)]
    public static Task StartInReadOnlyToolAsync(ProxmoxClient client) =>
        client.StartGuestAsync("pve1", GuestType.Qemu, 100, CancellationToken.None);

    internal sealed class Starter : IStarter
    {
        public Task StartAsync(ProxmoxClient client) =>
            client.StartGuestAsync("pve1", GuestType.Qemu, 100, CancellationToken.None);
    }

    internal sealed class ProbeTools(string node)
    {
        [Tool(Tier.Yellow, Outside = false)]
        public Task StartAsync(ProxmoxClient client) =>
            client.StartGuestAsync(node, GuestType.Qemu, 100, CancellationToken.None);
    }
}
