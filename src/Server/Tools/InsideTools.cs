using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Ssh;

namespace Jarvis.Server.Tools;

/// <summary>Runs commands inside guests: in a virtual machine through its agent, in a container through its node.</summary>
internal sealed class InsideTools(Reach reach, Shells shells, PathPolicy files, TimeProvider time)
{
    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(300);

    /// <summary>Binds an approval to the shell that its plan named.</summary>
    private const string PowerShellBinding = "shell: PowerShell";

    [Tool(Tier.Yellow, Outside = true, TimeoutSeconds = 180, Plan = nameof(PlanInspectGuestAsync))]
    [Description(
        "Runs one command that only reads inside a guest, and gives what it says: disk space, memory, processes, logs, services, network. A virtual machine needs its agent, a container SSH to its node."
    )]
    public async Task<CommandOutput> InspectGuestAsync(
        [Target(Kind.Guest, Effect = Effect.Reads)] GuestRef guest,
        ReadCommand command,
        [Description("seconds"), Range(1, 120)] int timeoutS = 15,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var to = reach.Guest(guest, cluster);
        await CheckAsync(to, command, cancellationToken);
        return await RunAsync(to, command.Arguments, TimeSpan.FromSeconds(timeoutS), cancellationToken);
    }

    [Tool(
        Tier.Orange,
        Outside = true,
        TimeoutSeconds = 660,
        Plan = nameof(PlanExecuteInGuestAsync),
        Raise = nameof(RaiseExecuteInGuest)
    )]
    [Description(
        "Runs a shell command inside a guest after a user approves it: with sh as root, or on a Windows VM with PowerShell as SYSTEM."
    )]
    public Task<CommandOutput> ExecuteInGuestAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Length(1, 10_000)] string command,
        ToolRun run,
        [Description("seconds"), Range(1, 600)] int timeoutS = 60,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        string[] arguments = run.Plan?.Binds.Contains(PowerShellBinding) is true
            ? ["powershell.exe", "-NoProfile", "-NonInteractive", "-Command", command]
            : ["sh", "-c", command];
        return RunAsync(reach.Guest(guest, cluster), arguments, TimeSpan.FromSeconds(timeoutS), cancellationToken);
    }

    private static Raised? RaiseExecuteInGuest(string command) => ShellTools.RaiseExecuteCommand(command);

    private async Task<Plan> PlanInspectGuestAsync(
        GuestRef guest,
        ReadCommand command,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var to = Running(reach.Guest(guest, cluster));
        if (await IsWindowsAsync(to, cancellationToken))
        {
            throw new WrongStateException(
                $"Cannot inspect {to.Called}: it runs Windows, and inspect_guest supports only Linux commands. Use execute_in_guest with a PowerShell command."
            );
        }

        await CheckAsync(to, command, cancellationToken);
        return new() { Summary = $"{command} is run inside {to.Called}; it only reads." };
    }

    // Every Windows OS type starts with a w (wxp, w2k8, win11), and no other type does.
    private static async Task<bool> IsWindowsAsync(Reached to, CancellationToken cancellationToken) =>
        to.Type is GuestType.Qemu
        && (await to.Client.GetGuestConfigNowAsync(to.Guest.Node, to.Type, to.Vmid, cancellationToken)).OsType
            is ['w', ..];

    private async Task<Plan> PlanExecuteInGuestAsync(
        GuestRef guest,
        string command,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var to = Running(reach.Guest(guest, cluster));
        if (await IsWindowsAsync(to, cancellationToken))
        {
            return new()
            {
                Summary = $"Run in PowerShell inside {to.Called}, as SYSTEM: {command}",
                Warnings = ["Jarvis does not recognize dangerous Windows commands. Review the command yourself."],
                Binds = [PowerShellBinding],
            };
        }

        return new()
        {
            Summary = $"A shell inside {to.Called} runs, as root: {command}",
            Warnings =
            [
                "Nobody but you checks what it does.",
                .. ShellTools.Warnings(CommandPolicy.Read(command, null, null)),
            ],
        };
    }

    private Reached Running(Reached to)
    {
        if (to.Guest.Status is not Cluster.GuestStatus.Running)
        {
            throw new WrongStateException($"{to.Called} does not run: nothing can be run inside it.");
        }

        if (to.Type is GuestType.Lxc)
        {
            shells.Around(to);
        }

        return to;
    }

    private Task<IReadOnlyList<RealFile>> CheckAsync(
        Reached to,
        ReadCommand command,
        CancellationToken cancellationToken
    ) => RealFiles.FindAsync(files, command.Paths, async look =>
        {
            var said = await RunAsync(to, look, TimeSpan.FromSeconds(15), cancellationToken);
            return new(said.ExitCode, false, said.Output, said.Errors, said.BytesLeftOut);
        });

    private async Task<CommandOutput> RunAsync(
        Reached to,
        IReadOnlyList<string> command,
        TimeSpan within,
        CancellationToken cancellationToken
    )
    {
        if (to.Type is GuestType.Qemu)
        {
            return await AskAgentAsync(to, command, within, cancellationToken);
        }

        var shell = shells.Around(to);
        string[] inside = ["pct", "exec", to.Vmid.ToString(CultureInfo.InvariantCulture), "--", .. command];
        return Shells.OutputOf(
            shell,
            to.Called,
            await shells.RunAsync(shell, new(inside) { AsRoot = true, Timeout = within }, cancellationToken)
        );
    }

    private async Task<CommandOutput> AskAgentAsync(
        Reached to,
        IReadOnlyList<string> command,
        TimeSpan within,
        CancellationToken cancellationToken
    )
    {
        var asked = time.GetTimestamp();
        var process = await to.Client.ExecuteInGuestAsync(to.Guest.Node, to.Vmid, command, null, cancellationToken);
        while (true)
        {
            var now = await to.Client.GetExecutionAsync(to.Guest.Node, to.Vmid, process, cancellationToken);
            if (now.Exited)
            {
                return new(to.Cluster.Key, to.Called, now.ExitCode, now.OutData ?? "", now.ErrData ?? "", 0)
                {
                    Truncated = now.OutTruncated is true || now.ErrTruncated is true,
                    Signal = now.Signal,
                };
            }

            // The agent has no way to end what it began.
            if (time.GetElapsedTime(asked) > within)
            {
                throw new OutcomeUnknownException(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"It runs still inside {to.Called} after {within.TotalSeconds:0} s, as process {process}; nothing here can end it."
                    )
                );
            }

            await Task.Delay(Look, time, cancellationToken);
        }
    }
}
