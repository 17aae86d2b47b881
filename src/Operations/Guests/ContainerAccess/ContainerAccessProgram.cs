using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>One setting of a container. A null value removes it.</summary>
/// <param name="Vmid">Null checks the setting for a container that does not exist yet.</param>
/// <param name="Key">Such as <c>mp0</c>.</param>
/// <param name="Value">The setting in Proxmox's notation.</param>
internal sealed record ContainerAccessRequest(int? Vmid, string Key, string? Value)
{
    /// <summary>The digest of the container's configuration. Without it, the program only checks the request.</summary>
    public string? Digest { get; init; }
}

/// <param name="Folder">Null unless the request adds a bind mount.</param>
internal sealed record ContainerAccessAnswer(FolderAccess? Folder);

/// <summary>Calls the root program that sets what Proxmox does not allow an API token to set on a container.</summary>
internal sealed class ContainerAccessProgram(IRootProgramRunner runner)
{
    public const string AllowList = "/etc/jarvis-container-access.conf";

    [Limit("Time to check a folder or device for a container")]
    private static readonly TimeSpan CheckTimeout = TimeSpan.FromSeconds(15);

    [Limit("Time to add a folder or device to a container")]
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromMinutes(2);

    public static RootProgram Program { get; } =
        new(
            "jarvis-container-access",
            "Changing a container's bind mounts, devices, keyctl or FUSE",
            EmbeddedText.Read(typeof(ContainerAccessProgram), "jarvis-container-access.pl")
        );

    /// <exception cref="WrongStateException">The program is missing, cannot be reached, or refuses the request.</exception>
    public async Task<ContainerAccessAnswer> CheckAsync(
        NodeShell shell,
        ContainerAccessRequest request,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await SendAsync(shell, request with { Digest = null }, CheckTimeout, cancellationToken);
        }
        catch (Exception e) when (e is ShellFailedException or OutcomeUnknownException)
        {
            throw new WrongStateException(e.Message) { Cause = (e as IHasCause)?.Cause };
        }
    }

    /// <exception cref="WrongStateException">The program has refused the request, and changed nothing.</exception>
    /// <exception cref="TaskFailedException">Proxmox has refused the change.</exception>
    public async Task ApplyAsync(
        NodeShell shell,
        string operation,
        ContainerAccessRequest request,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(request.Digest);
        try
        {
            await SendAsync(shell, request, ChangeTimeout, cancellationToken);
        }
        catch (ShellFailedException e)
        {
            throw TaskFailedException.FromStep(operation, e.Message);
        }
    }

    private async Task<ContainerAccessAnswer> SendAsync(
        NodeShell shell,
        ContainerAccessRequest request,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var answer = await runner.RunAsync<ContainerAccessAnswer>(shell, Program, request, timeout, cancellationToken);
        if (!answer.Failed)
        {
            return answer.Value;
        }

        var message = $"On {shell.Node}: {answer.Error.Message}";
        if (answer.Error.Code is not "not-listed")
        {
            throw answer.Error.Code is "changed" ? new WrongStateException(message) : StateErrors.Permanent(message);
        }

        var path = request.Value?.Split(',')[0] ?? "";
        var command = $"echo {ShellWords.Quote(path)} >> {AllowList}";
        throw StateErrors
            .Permanent($"{message} To allow it, run this there as root: `{command}`", "host")
            .WithFixCommands([command]);
    }
}
