using System.Text;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Apps;

/// <summary>A report, or the reason why there is none, with the remedy. The reason holds no text from the guest.</summary>
internal sealed record GuestInspection(GuestReport? Report, string? Error)
{
    /// <summary>Nothing was sent, so another attempt costs nothing.</summary>
    public bool WasNotAttempted { get; init; }
}

/// <summary>Runs the discovery script in one guest, whether or not discovery is turned on. It stores nothing.</summary>
internal sealed class GuestInspector(GuestShellService shell, ContainerBatchRunner batches, TargetResolver resolver)
{
    public const string Statement =
        "Jarvis runs one fixed, read-only script as root in each selected guest every few minutes: in a VM through "
        + "the guest agent, and in a container through SSH to its node. The script lists containers, services, "
        + "listening ports and addresses. It installs nothing, and never reads environment variables or command lines. "
        + "Everyone who can see a guest can then see its apps.";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(75);

    public static string Script { get; } = AppText.ReadResource("discover-apps.sh");

    public Task<GuestInspection> InspectAsync(GuestHandle handle, CancellationToken cancellationToken) =>
        InspectAsync(handle, null, cancellationToken);

    /// <param name="handle">The guest.</param>
    /// <param name="waitBeforePoll">See <see cref="GuestCommand.WaitBeforePoll"/>.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    public async Task<GuestInspection> InspectAsync(
        GuestHandle handle,
        Func<int, CancellationToken, Task>? waitBeforePoll,
        CancellationToken cancellationToken
    )
    {
        // As an argument, sudo would write the whole script to the node's journal with every run.
        var command = new GuestCommand(["sh", "-s"], Timeout) { Input = Script, WaitBeforePoll = waitBeforePoll };
        try
        {
            return Parse(handle, await shell.RunAsync(handle, command, cancellationToken));
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested && DescribeError(handle, e) is { } reason)
        {
            return new(null, reason) { WasNotAttempted = e is WrongStateException };
        }
    }

    /// <summary>Runs the script in containers of one node. Returns the results by VMID, without those that it did not reach.</summary>
    public async Task<Dictionary<int, GuestInspection>> InspectContainersAsync(
        IReadOnlyList<GuestHandle> containers,
        CancellationToken cancellationToken
    )
    {
        var (cluster, node) = (containers[0].Cluster, containers[0].Guest.Node);
        var outputs = await batches.RunAsync(
            cluster,
            node,
            [.. containers.Select(handle => handle.Vmid)],
            Script,
            cancellationToken
        );
        return containers
            .Where(handle => outputs.ContainsKey(handle.Vmid))
            .ToDictionary(
                handle => handle.Vmid,
                handle => Parse(handle, new(cluster.Key, handle.DisplayName, 0, outputs[handle.Vmid], "", 0))
            );
    }

    /// <summary>Returns null for an unexpected error. The messages of errors can quote the guest, so they are not passed on.</summary>
    public string? DescribeError(GuestHandle handle, Exception error) =>
        error switch
        {
            ProxmoxException { Kind: ProxmoxFailure.Forbidden } denied => PermissionDenial
                .FromRequest(denied, resolver.GetTokenId(handle.Cluster))
                ?.Message
                ?? "The API token may not run commands in this VM. See docs/guide/privileges.md.",
            ProxmoxException failure when GuestCommandRunner.DescribeAgentError(failure) is { } reason => reason,
            ProxmoxException or ObjectDisposedException or OperationCanceledException =>
                "The Proxmox API is unavailable.",
            WrongStateException => SshHostResolver.DescribeNotSetUp(handle.Guest.Node),
            ShellFailedException =>
                $"The command did not start or did not finish over SSH on {handle.Guest.Node}. Check the guest's load, "
                    + "and test the connection under Settings → SSH.",
            OutcomeUnknownException => "The guest did not finish the command in time. Check its load.",
            _ => null,
        };

    private static GuestInspection Parse(GuestHandle handle, CommandOutput result)
    {
        var report = result.Truncated ? null : GuestReportParser.Parse(result.Output);
        return new(report, report is null ? DescribeOutput(handle, result) : null);
    }

    private static string DescribeOutput(GuestHandle handle, CommandOutput result)
    {
        if (result.Truncated || Encoding.UTF8.GetByteCount(result.Output) >= GuestReportParser.MaxOutputLength)
        {
            return "The guest's report exceeds 250 kB. Remove unused containers.";
        }

        if (result.Output.StartsWith(GuestReportParser.Header, StringComparison.Ordinal))
        {
            return "The guest's report is incomplete.";
        }

        return result.Errors.StartsWith("sudo:", StringComparison.Ordinal)
            ? $"sudo on {handle.Guest.Node} does not allow pct exec. Run the setup command under Settings → SSH again."
            : "The script did not run. Check that the guest is running and has a POSIX shell.";
    }
}
