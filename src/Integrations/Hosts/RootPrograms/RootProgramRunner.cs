using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>A request that a root program has rejected before it changed anything.</summary>
/// <param name="Code">The program's name for the cause, by which Jarvis adds advice or a command.</param>
/// <param name="Message">A sentence for the user.</param>
internal sealed record RootProgramRefusal(string Code, string Message);

/// <summary>Runs the root programs of nodes.</summary>
internal interface IRootProgramRunner
{
    /// <summary>Checks that the node has this version of the program, and sends it a request.</summary>
    /// <exception cref="WrongStateException">
    /// The program is missing or outdated, or lacks its sudo rule. The message has the command that installs it.
    /// </exception>
    /// <exception cref="ShellFailedException">The program did not start, failed or timed out.</exception>
    /// <exception cref="OutcomeUnknownException">The connection was lost.</exception>
    Task<Result<T, RootProgramRefusal>> RunAsync<T>(
        NodeShell shell,
        RootProgram program,
        object request,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
        where T : class;
}

/// <summary>Runs root programs over SSH.</summary>
internal sealed class RootProgramRunner(NodeShellService shells) : IRootProgramRunner
{
    /// <summary>Asks sudo only about an installed program, because it logs a refusal and mails it to root.</summary>
    private const string Probe = """
        [ -e "$1" ] || exec echo missing
        [ "$(sha256sum < "$1")" = "$2  -" ] || exec echo outdated
        [ "$(id -u)" = 0 ] || sudo -n -l -- "$1" >/dev/null 2>&1 || exec echo missing
        echo ready
        """;

    private const string StoreInstaller = """
        cd && umask 077 && mkdir -p "${1%/*}" && cat > "$1.$$" && mv "$1.$$" "$1"
        """;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public async Task<Result<T, RootProgramRefusal>> RunAsync<T>(
        NodeShell shell,
        RootProgram program,
        object request,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
        where T : class
    {
        await RequireInstalledAsync(shell, program, cancellationToken);
        var result = await shells.RunCheckedAsync(shell, CreateCommand(program, request, timeout), cancellationToken);
        return ParseAnswer<T>(program, shell.Node, result.Output);
    }

    /// <summary>Builds the call of a program, for a caller that needs a connection of its own.</summary>
    public static RemoteCommand CreateCommand(RootProgram program, object request, TimeSpan timeout) =>
        new(program.Path)
        {
            AsRoot = true,
            Input = JsonSerializer.Serialize(request, Json),
            Timeout = timeout,
        };

    /// <summary>Reads <c>{"result": …}</c> or <c>{"refusal": …}</c>.</summary>
    /// <exception cref="ShellFailedException">The output is neither.</exception>
    public static Result<T, RootProgramRefusal> ParseAnswer<T>(RootProgram program, string node, string output)
        where T : class
    {
        Answer<T>? answer;
        try
        {
            answer = JsonSerializer.Deserialize<Answer<T>>(output, Json);
        }
        catch (JsonException)
        {
            answer = null;
        }

        if (answer?.Refusal is { } refusal)
        {
            return refusal;
        }

        return answer?.Result
            ?? throw new ShellFailedException(
                $"{program.Name} on {node} returned an unexpected answer: {NodeShellService.Tail(output.Trim())}"
            );
    }

    private async Task RequireInstalledAsync(NodeShell shell, RootProgram program, CancellationToken cancellationToken)
    {
        var probe = new RemoteCommand("sh", "-c", Probe, "sh", program.Path, program.Hash);
        var state = (await shells.RunCheckedAsync(shell, probe, cancellationToken)).Output.Trim();
        if (state is "ready")
        {
            return;
        }

        // The file does nothing by itself. It keeps the command short enough to read and to paste.
        var store = new RemoteCommand("sh", "-c", StoreInstaller, "sh", program.InstallerPath)
        {
            Input = program.BuildInstaller(shell.Host),
        };
        await shells.RunCheckedAsync(shell, store, cancellationToken);

        var command = program.BuildInstallCommand(shell.Host);
        var (need, action) = state is "outdated" ? ("another version of the", "update") : ("the", "install");
        throw new WrongStateException(
            $"{program.Purpose} needs {need} program {program.Name} on {shell.Node}. "
                + $"To {action} it, run this there as root: `{command}`"
        )
        {
            Kind = StateErrorKind.Permanent,
        }.WithFixCommands([command]);
    }

    private sealed record Answer<T>(T? Result, RootProgramRefusal? Refusal);
}
