using System.Globalization;
using System.Text;
using Jarvis.Platform.Core;
using Renci.SshNet;

namespace Jarvis.Integrations.Hosts;

/// <summary>Runs commands on hosts. A command that is cancelled or times out is killed on the host.</summary>
internal sealed class SshCommandRunner(SshConnectionPool pool, OutboundTransport transport)
{
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxTerminationWait = TimeSpan.FromSeconds(8);

    /// <exception cref="SshFailedException">
    /// The command did not run, or (<see cref="SshErrorKind.Lost"/>) the connection was lost while it ran.
    /// </exception>
    /// <exception cref="OperationCanceledException">The command was cancelled and killed on the host.</exception>
    public async Task<CommandResult> RunAsync(SshHost host, RemoteCommand command, CancellationToken cancellationToken)
    {
        using var channel = await pool.AcquireAsync(host, command.Purpose, cancellationToken);
        var onHost = command with { Timeout = transport.GetRealTimeout(command.Timeout) };
        using var running = channel.Client.CreateCommand(onHost.ToShellLine(host));
        var output = new CommandOutput(command.MaxOutputBytes);
        var errors = new HeadTailBuffer(command.MaxOutputBytes);
        using var timeout = transport.StartTimeout(command.Timeout, cancellationToken);
        var execution = SshClientFactory.RunOnDedicatedThread(() => Execute(running, command.Input, output, errors));
        try
        {
            await execution.WaitAsync(timeout.Token);
        }
        catch (OperationCanceledException)
        {
            await TerminateAsync(host, command, channel.Client, output, execution);
            cancellationToken.ThrowIfCancellationRequested();
            return new(
                null,
                TimedOut: true,
                output.Buffer.ToString(),
                errors.ToString(),
                output.Buffer.OmittedBytes + errors.OmittedBytes
            );
        }
        catch (Exception e) when (SshClientFactory.IsConnectionError(e))
        {
            throw !output.ProcessId.IsCompleted
                ? new SshFailedException(
                    SshErrorKind.Unreachable,
                    $"The command did not start on {host.Node}: {e.Message}"
                )
                : new SshFailedException(
                    SshErrorKind.Lost,
                    $"Lost the connection to {host.Node} while the command was running, so its outcome is unknown. {e.Message}"
                );
        }

        return new(
            running.ExitStatus,
            TimedOut: false,
            output.Buffer.ToString(),
            errors.ToString(),
            output.Buffer.OmittedBytes + errors.OmittedBytes
        );
    }

    private static bool Execute(SshCommand running, string? input, CommandOutput output, HeadTailBuffer errors)
    {
        var execution = running.ExecuteAsync(CancellationToken.None);
        var errorReader = SshClientFactory.RunOnDedicatedThread(() => Drain(running.ExtendedOutputStream, errors.Add));
        if (input is not null)
        {
            SendInput(running, input);
        }

        Drain(running.OutputStream, output.Add);
        errorReader.GetAwaiter().GetResult();
        execution.GetAwaiter().GetResult();
        return true;
    }

    private static void SendInput(SshCommand running, string input)
    {
        try
        {
            using var stream = running.CreateInputStream();
            stream.Write(Encoding.UTF8.GetBytes(input + "\n"));
        }
        catch (InvalidOperationException)
        {
            // The command has ended without reading its input. Its exit code and errors give the reason.
        }
    }

    private static bool Drain(Stream stream, Action<ReadOnlySpan<byte>> add)
    {
        var buffer = new byte[32 * 1024];
        while (stream.Read(buffer) is var read and > 0)
        {
            add(buffer.AsSpan(0, read));
        }

        return true;
    }

    /// <summary>Sends SIGTERM and, after a grace period, SIGKILL to the command's process group.</summary>
    private static async Task TerminateAsync(
        SshHost host,
        RemoteCommand command,
        SshClient client,
        CommandOutput output,
        Task execution
    )
    {
        var started =
            await CompletesInTimeAsync(Task.WhenAny(output.ProcessId, execution)) && output.ProcessId.IsCompleted;
        if (started)
        {
            // SSH.NET's command timeout does not cover opening the channel, which hangs on a half-open connection. The
            // caller stops waiting, and the signals still arrive if the host recovers.
            await Task.WhenAny(
                SendSignalsAsync(signal => Kill(host, command, client, output.ProcessId.Result, signal), execution),
                execution,
                Task.Delay(MaxTerminationWait, TimeProvider.System, CancellationToken.None)
            );
        }

        _ = execution.ContinueWith(
            static t => t.Exception,
            CancellationToken.None,
            TaskContinuationOptions.OnlyOnFaulted,
            TaskScheduler.Default
        );
    }

    private static async Task SendSignalsAsync(Func<string, bool> send, Task execution)
    {
        foreach (var signal in (string[])["-TERM", "-KILL"])
        {
            await SshClientFactory.RunOnDedicatedThread(() => send(signal));
            await Task.Delay(GracePeriod, TimeProvider.System, CancellationToken.None);
            if (execution.IsCompletedSuccessfully)
            {
                return;
            }
        }
    }

    private static async Task<bool> CompletesInTimeAsync(Task task) =>
        await Task.WhenAny(task, Task.Delay(GracePeriod, TimeProvider.System, CancellationToken.None)) == task;

    private static bool Kill(SshHost host, RemoteCommand command, SshClient client, int processId, string signal)
    {
        try
        {
            var kill = new RemoteCommand("kill", signal, "--", $"-{processId.ToString(CultureInfo.InvariantCulture)}")
            {
                AsRoot = command.AsRoot,
                Timeout = GracePeriod,
            };
            using var killCommand = client.CreateCommand(kill.ToShellLine(host));
            killCommand.CommandTimeout = GracePeriod;
            killCommand.Execute();
            return killCommand.ExitStatus == 0;
        }
        catch (Exception e) when (SshClientFactory.IsConnectionError(e))
        {
            // The timeout on the host will end the command.
            return false;
        }
    }

    /// <summary>
    /// Collects a command's output after the line with its process ID. Earlier output from the login shell is
    /// discarded.
    /// </summary>
    private sealed class CommandOutput(int maxBytes)
    {
        private readonly TaskCompletionSource<int> _processId = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private int? _parsedId;

        public HeadTailBuffer Buffer { get; } = new(maxBytes);

        /// <summary>Completes when the command has started.</summary>
        public Task<int> ProcessId => _processId.Task;

        public void Add(ReadOnlySpan<byte> bytes)
        {
            while (!_processId.Task.IsCompleted && bytes is [var next, .. var rest])
            {
                bytes = rest;
                if (next == 1)
                {
                    _parsedId = 0;
                }
                else if (next == '\n' && _parsedId is { } processId)
                {
                    _processId.SetResult(processId);
                }
                else if (_parsedId is not null)
                {
                    _parsedId = (_parsedId * 10) + next - '0';
                }
            }

            Buffer.Add(bytes);
        }
    }
}
