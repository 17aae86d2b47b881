using Jarvis.Maintenance.Updates;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Architecture;

/// <summary>Writes that bypass the gate, for <see cref="WriteRuleTests"/> to find. They never run.</summary>
internal static class WriteRuleProbe
{
    private static readonly Plan StartPlan = new() { Summary = "Start the guest." };

    internal interface IStarter
    {
        Task StartAsync(ProxmoxClient client);
    }

    public static async Task StartInLambdaAsync(ProxmoxClient client) =>
        await Task.Run(() => client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, CancellationToken.None));

    public static Task StartThroughInterfaceAsync(IStarter starter, ProxmoxClient client) => starter.StartAsync(client);

    public static Planned CallToolDirectly(ProbeTools tools, ProxmoxClient client) => tools.Start(client);

    public static Task CallAcrossProjectsAsync(RollingUpdateTools tools) => tools.RollingUpdateAsync(CallOrigin.Caller);

    public static async Task StartWithRetryAsync(ProxmoxClient client)
    {
        try
        {
            await client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, CancellationToken.None);
        }
        catch (HttpRequestException)
        {
            await StartWithRetryAsync(client);
        }
    }

    [Tool(Tier.Green, Outside = false)]
    public static Planned StartInReadOnlyTool(ProxmoxClient client) =>
        new(StartPlan, (_, cancellationToken) =>
            client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, cancellationToken)
        );

    [Tool(Tier.Yellow, Outside = false)]
    public static Task StartWithoutPlanAsync(ProxmoxClient client) =>
        client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, CancellationToken.None);

    [Tool(Tier.Yellow, Outside = false)]
    public static async Task<Planned> StartWhilePlanningAsync(ProxmoxClient client)
    {
        await client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, CancellationToken.None);
        return new(StartPlan, (_, _) => Task.CompletedTask);
    }

    [Tool(Tier.Yellow, Outside = false)]
    public static async Task<Planned> CallOwnFunctionAsync(ProxmoxClient client, ToolRun earlier)
    {
        await ApplyAsync(earlier, CancellationToken.None);
        return new(StartPlan, ApplyAsync);

        Task ApplyAsync(ToolRun _, CancellationToken cancellationToken) =>
            client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, cancellationToken);
    }

    internal sealed class Starter : IStarter
    {
        public Task StartAsync(ProxmoxClient client) =>
            client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, CancellationToken.None);
    }

    internal sealed class ProbeTools(string node)
    {
        [Tool(Tier.Yellow, Outside = false)]
        public Planned Start(ProxmoxClient client) =>
            new(StartPlan, (_, cancellationToken) =>
                client.StartGuestAsync(node, ApiGuestType.Qemu, 100, cancellationToken)
            );

        [Tool(Tier.Yellow, Outside = false)]
        public Planned StartWithPlanToken(ProxmoxClient client, CancellationToken cancellationToken) =>
            new(StartPlan, async (_, _) =>
                await client.StartGuestAsync(node, ApiGuestType.Qemu, 100, cancellationToken)
            );
    }
}
