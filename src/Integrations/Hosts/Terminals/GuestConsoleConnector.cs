using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Hosts;

/// <summary>A console cannot be opened. The refusal gives the cause and the next step.</summary>
internal sealed class ConsoleRefusedException(TerminalRefusal refusal) : Exception(refusal.Message)
{
    public TerminalRefusal Refusal => refusal;
}

/// <summary>An open graphical console, and a function that works out why Proxmox closed it.</summary>
internal sealed record GuestScreen(
    ProxmoxVncConnection Connection,
    Func<Task<TerminalEvent.Disconnected>> DescribeCloseAsync
);

/// <summary>Opens guest consoles through the Proxmox API, without SSH.</summary>
internal sealed class GuestConsoleConnector(LiveClusters clusters, LiveStateReader facts)
{
    /// <exception cref="ConsoleRefusedException">The console is unavailable.</exception>
    public Task<ConsoleConnection> OpenAsync(TerminalTarget target, int columns, int rows) =>
        ConnectAsync(target, (client, guest) => OpenTextConsoleAsync(client, guest, columns, rows));

    /// <summary>Opens the guest's graphical console.</summary>
    /// <exception cref="ConsoleRefusedException">The console is unavailable.</exception>
    public Task<GuestScreen> OpenScreenAsync(TerminalTarget target) => ConnectAsync(target, OpenVncAsync);

    private static async Task<GuestScreen> OpenVncAsync(ProxmoxClient client, GuestView guest) =>
        new(await client.OpenGuestVncAsync(guest.Node, guest.GetApiType(), guest.Vmid, CancellationToken.None), () =>
            DescribeCloseAsync(client, guest)
        );

    private static async Task<ConsoleConnection> OpenTextConsoleAsync(
        ProxmoxClient client,
        GuestView guest,
        int columns,
        int rows
    )
    {
        if (guest.Type is GuestType.Vm && await CheckSerialPortAsync(client, guest) is { } reason)
        {
            throw new ConsoleRefusedException(new("NO_SERIAL_PORT", reason));
        }

        var terminal = await client.OpenGuestTerminalAsync(
            guest.Node,
            guest.GetApiType(),
            guest.Vmid,
            CancellationToken.None
        );
        await terminal.ResizeAsync(columns, rows, CancellationToken.None);
        return new(terminal, async () => await DescribeCloseAsync(client, guest));
    }

    private async Task<T> ConnectAsync<T>(TerminalTarget target, Func<ProxmoxClient, GuestView, Task<T>> open)
    {
        var guest = clusters.Find(target.Cluster)?.Current.Guest(target.Vmid!.Value)
            ?? throw new ConsoleRefusedException(new("TARGET_UNKNOWN", $"{target.Title} no longer exists."));
        try
        {
            var client = facts.GetClient(clusters.Find(target.Cluster)!);
            if (!await IsRunningAsync(client, guest))
            {
                throw new ConsoleRefusedException(new("NOT_RUNNING", $"{guest.Name} is not running. Start it first."));
            }

            return await open(client, guest);
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.NotSupported)
        {
            throw new ConsoleRefusedException(
                new(
                    "CONSOLE_TOO_OLD",
                    $"{guest.Node} closed the connection before the console of {guest.Name} opened. "
                        + $"Consoles with an API token need at least qemu-server 8.4.7 and pve-container 5.3.4 on Proxmox "
                        + $"VE 8, or qemu-server 9.1.7 and pve-container 6.1.3 on Proxmox VE 9. "
                        + $"Upgrade {guest.Node}, or use the console in the Proxmox web UI."
                )
            );
        }
        catch (ProxmoxException e)
        {
            throw new ConsoleRefusedException(
                e.MissingPrivileges.Count > 0
                    ? new("CONSOLE_FORBIDDEN", $"Cannot open the console of {guest.Name}. {e.Message}")
                    : new(
                        "CONSOLE_FAILED",
                        $"Proxmox could not open the console of {guest.Name}: {e.Reason ?? e.Message}"
                    )
            );
        }
        catch (InvalidOperationException e)
        {
            throw new ConsoleRefusedException(
                new(
                    "CONSOLE_FAILED",
                    $"The console of {guest.Name} is currently unavailable: {e.Message.TrimEnd('.')}."
                )
            );
        }
    }

    private static async Task<bool> IsRunningAsync(ProxmoxClient client, GuestView guest) =>
        (await client.GetGuestStatusNowAsync(guest.Node, guest.GetApiType(), guest.Vmid, CancellationToken.None)).Status
        == "running";

    /// <summary>
    /// A VM has a text console only on a serial port. Returns null if it has one, or else an explanation.
    /// </summary>
    private static async Task<string?> CheckSerialPortAsync(ProxmoxClient client, GuestView guest)
    {
        var ports = (await client.GetPendingAsync(guest.Node, guest.GetApiType(), guest.Vmid, CancellationToken.None))
            .Where(p => p.Key.StartsWith("serial", StringComparison.Ordinal))
            .ToList();
        if (ports.Any(p => p.Value?.ToString() == "socket"))
        {
            return null;
        }

        if (ports.Any(p => p.Pending?.ToString() == "socket"))
        {
            return $"The serial port of {guest.Name} is a pending change. Shut the VM down and start it again; "
                + "a reboot from inside the guest is not enough.";
        }

        return $"{guest.Name} has no serial port, which a VM needs for a text console. "
            + $"Add one in Proxmox (Hardware → Add → Serial Port, or qm set {guest.Vmid} -serial0 socket), "
            + $"then shut the VM down and start it. For a login prompt, a Linux guest needs the kernel "
            + $"parameter console=ttyS0.";
    }

    /// <summary>Works out why the console closed, because Proxmox gives no reason.</summary>
    private static async Task<TerminalEvent.Disconnected> DescribeCloseAsync(ProxmoxClient client, GuestView guest)
    {
        try
        {
            return await IsRunningAsync(client, guest)
                ? new TerminalEvent.Disconnected(
                    "CONSOLE_CLOSED",
                    $"Proxmox closed the console of {guest.Name}. The guest is still running, so you can open it again."
                )
                : new TerminalEvent.Disconnected("NOT_RUNNING", $"{guest.Name} has stopped, so its console closed.");
        }
        catch (Exception e) when (e is ProxmoxException or ObjectDisposedException or OperationCanceledException)
        {
            return new TerminalEvent.Disconnected(
                "CONSOLE_CLOSED",
                $"Proxmox closed the console of {guest.Name}. The guest's current state is unknown: "
                    + $"{(e as ProxmoxException)?.Reason ?? e.Message}"
            );
        }
    }
}
