using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>A guest that was just created, and the steps that remain.</summary>
internal sealed record NewGuest(LiveCluster Cluster, ProxmoxClient Client, string Node, ApiGuestType Type, int Vmid)
{
    /// <summary>Returns the settings to change, given the guest's configuration.</summary>
    public Func<GuestConfig, IReadOnlyDictionary<string, string>>? GetSettings { get; init; }

    /// <summary>The size to which a VM's boot disk grows.</summary>
    public int? DiskGib { get; init; }

    public bool Start { get; init; }

    public string DisplayName => $"{(Type is ApiGuestType.Qemu ? "VM" : "container")} {PlanText.FormatNumber(Vmid)}";
}

/// <summary>Configures, resizes and starts a guest after its creation.</summary>
internal sealed class NewGuestFinisher(ProxmoxTaskRunner taskRunner)
{
    /// <exception cref="TaskFailedException">A step failed. The message says that the guest exists.</exception>
    public async Task FinishAsync(NewGuest guest, ToolRun run, CancellationToken cancellationToken)
    {
        List<(string Label, Func<Task> Run)> steps = [];
        if (guest.GetSettings is not null || guest.DiskGib is not null)
        {
            steps.Add(($"Configure {guest.DisplayName}", () => ConfigureAsync(guest, run, cancellationToken)));
        }

        if (guest.Start)
        {
            steps.Add(($"Start {guest.DisplayName}", () => StartAsync(guest, run, cancellationToken)));
        }

        foreach (var (index, step) in steps.Index())
        {
            try
            {
                await step.Run();
            }
            catch (Exception e) when (e is TaskFailedException or ProxmoxException)
            {
                run.RecordFailedStep([$"Create {guest.DisplayName}", .. steps.Select(each => each.Label)], index + 1);
                throw new TaskFailedException(
                    $"Created {guest.DisplayName}, but a later step failed. {e.Message}"
                ).WithFixCommands(e.GetFixCommands());
            }
        }
    }

    /// <summary>Returns the first disk in a VM's boot order, or else its first disk.</summary>
    public static GuestVolume? FindBootDisk(GuestConfig config)
    {
        var disks = GuestVolume.From(config).Where(v => v is { IsDataDisk: true, IsHostPath: false }).ToList();
        var order = PropertyString.Parse(config.Boot ?? "", "legacy")["order"] ?? config["bootdisk"] ?? "";
        return order.Split(';').Select(slot => disks.Find(d => d.Slot == slot)).FirstOrDefault(d => d is not null)
            ?? disks.FirstOrDefault();
    }

    private async Task ConfigureAsync(NewGuest guest, ToolRun run, CancellationToken cancellationToken)
    {
        var (cluster, client, node, type, vmid) = guest;
        var config = await client.GetGuestConfigNowAsync(node, type, vmid, cancellationToken);
        if (guest.GetSettings?.Invoke(config) is { Count: > 0 } settings)
        {
            await taskRunner.RunAsync(
                cluster,
                client,
                $"Configuring {guest.DisplayName}",
                token => client.ConfigureGuestAsync(node, type, vmid, settings, token),
                run,
                cancellationToken
            );
            await run.RequireAsync(async token =>
            {
                var after = await client.GetGuestConfigNowAsync(node, type, vmid, token);
                return ConfigReadBacks.Create(
                    guest.DisplayName,
                    ConfigReadBacks.FindDiffering(settings, config, after),
                    []
                );
            });
        }

        if (
            guest.DiskGib is { } size
            && FindBootDisk(config) is { } disk
            && (Sizes.ParseGib(disk.Options["size"]) ?? 0) < size
        )
        {
            await taskRunner.RunAsync(
                cluster,
                client,
                $"Resizing {disk.Slot} of {guest.DisplayName}",
                token => client.GrowDiskToAsync(node, type, vmid, disk.Slot, size, token),
                run,
                cancellationToken
            );
            await run.RequireAsync(async token =>
                ConfigReadBacks.CheckGrown(
                    guest.DisplayName,
                    disk.Slot,
                    config,
                    await client.GetGuestConfigNowAsync(node, type, vmid, token)
                )
            );
        }
    }

    // Proxmox's own start option runs a second task after the creation has reported success, which hides its failure.
    private async Task StartAsync(NewGuest guest, ToolRun run, CancellationToken cancellationToken)
    {
        var (cluster, client, node, type, vmid) = guest;
        var operation = $"Starting {guest.DisplayName}";
        if (cluster.Current.Guest(vmid) is { Missing: false } view && view.Node == node)
        {
            await taskRunner.RunAsync(
                new GuestHandle(cluster, view, client),
                operation,
                token => client.StartGuestAsync(node, type, vmid, token),
                run,
                cancellationToken
            );
            return;
        }

        await taskRunner.RunAsync(
            cluster,
            client,
            operation,
            async token => await client.StartGuestAsync(node, type, vmid, token),
            run,
            cancellationToken
        );
        await run.RequireAsync(async token =>
        {
            var isRunning = (await client.GetGuestStatusNowAsync(node, type, vmid, token)).Status == "running";
            return Verification.FromRead(
                isRunning,
                $"{guest.DisplayName} is {(isRunning ? "running" : "not running")}"
            );
        });
    }
}
