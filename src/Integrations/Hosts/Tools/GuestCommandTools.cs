using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// Tools that run commands inside guests: in a VM through its guest agent, in a container through SSH to its node.
/// </summary>
internal sealed class GuestCommandTools(
    TargetResolver resolver,
    NodeShellService shellService,
    PathPolicy pathPolicy,
    GuestCommandRunner commands
)
{
    /// <summary>Binds an approval to the shell that its plan named.</summary>
    private const string PowerShellBinding = "shell: PowerShell";

    [Tool(Tier.Yellow, Scope = ScopeAccess.AnyScope, TimeoutSeconds = 180)]
    [Description(
        "Runs one read-only command inside a guest and returns its output: "
            + "disk space, memory, processes, logs, services, network. A VM needs the guest agent; "
            + "a container needs SSH to its node."
    )]
    [Examples(
        "run df -h inside {guest}",
        "which processes are running in {guest}",
        "show the logs inside {guest}",
        "docker ps in {guest}",
        "which ports are open in {guest}",
        "is nginx active inside {guest}",
        "what is using the CPU within {guest}"
    )]
    [ChangesNothing]
    [Title("Run read-only command in guest")]
    [Phrase("run a read-only command in {guests}")]
    [Traits(ToolTraits.Foreground)]
    [OfferedTo(Audiences.LargeChat | Audiences.SmallChat)]
    [Headline(
        "{?exitCode=0}The command succeeded on {where}.",
        "The command ended on {where} with [exit code {exitCode}][{?!exitCode}signal {signal??unknown}]."
    )]
    [ShowLog("output")]
    [ShowLog("errors", Title = "Error output")]
    [ShowText("{?bytesLeftOut}{bytesLeftOut} of the output are not shown.")]
    public async Task<Planned<CommandOutput>> InspectGuestAsync(
        [Target(Kind.Guest, Effect = Effect.Reads)] GuestRef guest,
        ReadCommand command,
        [Description("seconds"), Range(1, 120)] int timeoutS = 15,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = RequireRunning(resolver.GetGuest(guest, cluster));
        if (await GuestCommandRunner.IsWindowsAsync(handle, cancellationToken))
        {
            throw new WrongStateException(
                $"Cannot inspect {handle.DisplayName}: it runs Windows, and the read-only commands are Linux "
                    + $"commands. Use “Run shell command in guest” with PowerShell."
            );
        }

        await CheckPathsAsync(handle, command, cancellationToken);
        var plan = new Plan { Summary = $"Run the read-only command {command} inside {handle.DisplayName}." };
        return new(plan, async (run, cancellationToken) =>
        {
            // A path may have been replaced by a symlink while the gate checked the plan.
            await CheckPathsAsync(handle, command, cancellationToken);
            var arguments = FileCommandOutput.GetArguments(command);
            var output = await commands.RunAsync(handle, arguments, TimeSpan.FromSeconds(timeoutS), cancellationToken);
            return output with { Output = FileCommandOutput.Redact(command, output.Output, run.RedactFile) };
        });
    }

    [Tool(
        Tier.Orange,
        Scope = ScopeAccess.AnyScope,
        TimeoutSeconds = 660 + GuestCommandRunner.MaxBootSeconds,
        Raise = nameof(RaiseExecuteInGuest)
    )]
    [Description(
        "Runs a shell command inside a guest after a user approves it: "
            + "with sh as root, or on a Windows VM with PowerShell as SYSTEM."
    )]
    [Examples(
        "run this command inside {guest}",
        "execute a script in {guest} as root",
        "restart docker inside {guest}",
        "run docker compose pull in {guest}",
        "pct exec in {guest}",
        "run a PowerShell command in {guest}"
    )]
    [NoReadBack("Jarvis does not know what the command is meant to change")]
    [Title("Run shell command in guest")]
    [Phrase("run a shell command in {guest}")]
    [ReturnsFileContent]
    public async Task<Planned<CommandOutput>> ExecuteInGuestAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Length(1, 10_000)] string command,
        [Description("seconds"), Range(1, 600)] int timeoutS = 60,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = RequireRunning(resolver.GetGuest(guest, cluster));
        var isWindows = await GuestCommandRunner.IsWindowsAsync(handle, cancellationToken);
        var plan = isWindows ? CreatePowerShellPlan(handle, command) : CreateShellPlan(handle, command);
        return new(plan, async (run, cancellationToken) =>
        {
            var arguments = isWindows ? PowerShellCommand.Create(command) : ["sh", "-c", command];
            await commands.WaitForAgentAsync(handle, cancellationToken);
            var output = await commands.RunAsync(handle, arguments, TimeSpan.FromSeconds(timeoutS), cancellationToken);
            return output with { Output = FileCommandOutput.RedactShell(command, output.Output, run.RedactFile) };
        });
    }

    private static Raised? RaiseExecuteInGuest(string command) => ShellTools.RaiseExecuteCommand(command);

    private static Plan CreatePowerShellPlan(GuestHandle handle, string command)
    {
        var headline = $"Run in PowerShell inside {handle.DisplayName}, as SYSTEM";
        return new()
        {
            Summary = $"{headline}: {command}",
            Headline = headline,
            WarningDetails = ["Jarvis does not recognize dangerous Windows commands. Review the command yourself."],
            Binds = [PowerShellBinding],
        };
    }

    private static Plan CreateShellPlan(GuestHandle handle, string command)
    {
        var headline = $"Run in a shell inside {handle.DisplayName}, as root";
        return new()
        {
            Summary = $"{headline}: {command}",
            Headline = headline,
            WarningDetails =
            [
                "Jarvis cannot verify what this command does. Review it yourself.",
                .. ShellTools.GetWarnings(CommandPolicy.Read(command, null, null)),
            ],
        };
    }

    private GuestHandle RequireRunning(GuestHandle handle)
    {
        if (handle.Guest.Status is not GuestStatus.Running)
        {
            throw new WrongStateException($"Cannot run a command in {handle.DisplayName}: it is not running.");
        }

        if (handle.Type is ApiGuestType.Lxc)
        {
            shellService.GetContainerHostShell(handle);
        }

        return handle;
    }

    private Task<IReadOnlyList<RemoteFileInfo>> CheckPathsAsync(
        GuestHandle handle,
        ReadCommand command,
        CancellationToken cancellationToken
    ) => RemotePathResolver.ResolveAsync(pathPolicy, command.Paths, async arguments =>
        {
            var output = await commands.RunAsync(handle, arguments, TimeSpan.FromSeconds(15), cancellationToken);
            return new(output.ExitCode, false, output.Output, output.Errors, output.BytesLeftOut);
        });
}
