using System.Collections.Concurrent;
using System.Diagnostics;

namespace Jarvis.Bench.Harness;

/// <summary>A line of process output with its arrival timestamp.</summary>
internal sealed record OutputLine(long At, string Text);

/// <summary>A child process whose output is captured. Disposing it kills the process.</summary>
internal sealed class ChildProcess : IAsyncDisposable
{
    private const int MaxLines = 200_000;
    private readonly Process _process;
    private readonly TaskCompletionSource<string> _firstLine = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ConcurrentQueue<OutputLine> _lines = new();
    private bool _disposed;

    private ChildProcess(Process process) => _process = process;

    public int Id => _process.Id;

    public long StartedAt { get; private init; }

    public Task<string> FirstLine => _firstLine.Task;

    public IReadOnlyCollection<OutputLine> Lines => _lines;

    public bool HasExited => _process.HasExited;

    public static ChildProcess Start(
        string program,
        IEnumerable<string> arguments,
        IReadOnlyDictionary<string, string> environment
    )
    {
        if (!File.Exists(program))
        {
            throw new FileNotFoundException(
                $"{program} does not exist. Run the benchmark with bench/run.sh, which publishes it."
            );
        }

        var info = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            RedirectStandardInput = true,
            WorkingDirectory = Path.GetDirectoryName(program),
        };
        foreach (var (name, value) in environment)
        {
            info.Environment[name] = value;
        }

        var childProcess = new ChildProcess(new Process { StartInfo = info, EnableRaisingEvents = true })
        {
            StartedAt = Stopwatch.GetTimestamp(),
        };
        childProcess._process.OutputDataReceived += (_, e) => childProcess.RecordLine(e.Data);
        childProcess._process.ErrorDataReceived += (_, e) => childProcess.RecordLine(e.Data, error: true);
        childProcess._process.Exited += (_, _) =>
        {
            // Waits for the remaining output.
            childProcess._process.WaitForExit();
            childProcess._firstLine.TrySetException(
                new InvalidOperationException($"{program} exited during startup.\n{childProcess.Tail(8)}")
            );
        };
        childProcess._process.Start();
        childProcess._process.StandardInput.Close();
        childProcess._process.BeginOutputReadLine();
        childProcess._process.BeginErrorReadLine();
        return childProcess;
    }

    public async ValueTask DisposeAsync()
    {
        if (_disposed)
        {
            return;
        }

        _disposed = true;
        if (!_process.HasExited)
        {
            _process.Kill(entireProcessTree: true);
            await _process.WaitForExitAsync();
        }

        _process.Dispose();
    }

    /// <summary>Returns the exit code.</summary>
    public async Task<int> WaitForExitAsync(CancellationToken cancellationToken)
    {
        await _process.WaitForExitAsync(cancellationToken);
        return _process.ExitCode;
    }

    public string Tail(int lines) => string.Join('\n', _lines.TakeLast(lines).Select(l => l.Text));

    private void RecordLine(string? line, bool error = false)
    {
        if (line is null)
        {
            return;
        }

        if (_lines.Count < MaxLines)
        {
            _lines.Enqueue(new(Stopwatch.GetTimestamp(), line));
        }

        if (!error)
        {
            _firstLine.TrySetResult(line);
        }
    }
}
