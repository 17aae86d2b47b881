using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>One of Jarvis's own shell scripts. It can use the functions of <c>guest-prelude.sh</c>.</summary>
/// <param name="Text">The script, in ASCII.</param>
/// <param name="Arguments">They appear in process lists and in the log of sudo.</param>
internal sealed record GuestScript(string Text, params IReadOnlyList<string> Arguments)
{
    /// <summary>Proxmox accepts 64 KiB for a request to a guest agent, which includes the script and all encodings.</summary>
    public const int MaxDataBytes = 30 * 1024;

    public static string Prelude { get; } = ReadResource("guest-prelude.sh");

    /// <summary>The bytes that the script's function <c>data</c> prints.</summary>
    public ReadOnlyMemory<byte> Data { get; init; }

    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(45);

    public int MaxOutputBytes { get; init; } = RemoteCommand.DefaultMaxOutputBytes;

    public static string ReadResource(string name) => EmbeddedText.Read(typeof(GuestScript), name);

    /// <summary>The braces keep the shell from running the start of a script whose end did not arrive.</summary>
    public GuestCommand ToCommand()
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Data.Length, MaxDataBytes);
        return new(["sh", "-s", "--", .. Arguments], Timeout)
        {
            Input = $$"""
                data() { printf %s '{{Convert.ToBase64String(Data.Span)}}' | base64 -d; }
                {
                {{Prelude}}
                {{Text}}
                } </dev/null

                """,
            MaxOutputBytes = MaxOutputBytes,
        };
    }
}

/// <summary>Runs a script as root in a Linux guest, with the script and its data on standard input.</summary>
internal sealed class GuestScriptRunner(GuestShellService shell)
{
    /// <exception cref="WrongStateException">The guest is not running, or it runs Windows.</exception>
    public static async Task RequireRunningLinuxAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        if (await GuestCommandRunner.IsWindowsAsync(handle, cancellationToken))
        {
            throw new WrongStateException(
                $"{handle.DisplayName} runs Windows, and this action needs Linux. Use “Run shell command in guest” with PowerShell."
            )
            {
                Kind = StateErrorKind.Permanent,
            };
        }

        if (handle.Guest.Status is not GuestStatus.Running)
        {
            throw new WrongStateException($"Cannot access {handle.DisplayName}: it is not running. Start it first.");
        }
    }

    /// <summary>Runs the script to its end, whatever its exit code.</summary>
    /// <exception cref="OutcomeUnknownException">The script may still be running.</exception>
    public Task<CommandOutput> RunAsync(GuestHandle handle, GuestScript script, CancellationToken cancellationToken) =>
        shell.RunAsync(handle, script.ToCommand(), cancellationToken);

    /// <summary>Runs a script that changes nothing, and returns its whole output. No error quotes the output.</summary>
    /// <exception cref="WrongStateException">The script did not succeed. The message says what to do.</exception>
    public async Task<string> QueryAsync(GuestHandle handle, GuestScript script, CancellationToken cancellationToken)
    {
        await RequireRunningLinuxAsync(handle, cancellationToken);
        CommandOutput result;
        try
        {
            result = await RunAsync(handle, script, cancellationToken);
        }
        catch (ProxmoxException e) when (GuestCommandRunner.DescribeAgentError(e) is { } reason)
        {
            throw CreateError(handle, reason);
        }
        catch (Exception e) when (e is OutcomeUnknownException or ShellFailedException { Cause: null })
        {
            throw CreateError(
                handle,
                "The guest did not answer. Check its load, and the SSH connection to a container's node."
            );
        }

        return result switch
        {
            { ExitCode: 0, Truncated: false } => result.Output,
            { Truncated: true } => throw CreateError(handle, "The output is too large. Narrow the request."),
            _ when result.Errors.StartsWith("sudo:", StringComparison.Ordinal) => throw CreateError(
                handle,
                $"sudo on {handle.Guest.Node} does not allow pct exec. Run the setup command under Settings → SSH again."
            ),
            _ => throw CreateError(
                handle,
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"The script ended with exit code {result.ExitCode}. Check that the guest is running and has a POSIX shell."
                )
            ),
        };
    }

    public static WrongStateException CreateError(GuestHandle handle, string reason) =>
        new($"Cannot read inside {handle.DisplayName}. {reason}");
}
