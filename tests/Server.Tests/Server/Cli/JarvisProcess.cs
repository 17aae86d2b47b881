using System.Diagnostics;
using System.Globalization;
using System.Text;
using Jarvis.Server.Cli;

namespace Jarvis.Server.Tests.Server.Cli;

/// <summary>The program in its own process. It has no capabilities, so permissions apply even if the tests run as root.</summary>
internal sealed class JarvisProcess : IDisposable
{
    private readonly Process _process;
    private readonly Task<string> _errors;
    private readonly StringBuilder _output = new();

    public JarvisProcess(string[] args, params (string Name, string Value)[] environment)
    {
        QuickRun.SkipServerTest();
        string[] prefix = Environment.IsPrivilegedProcess ? ["setpriv", "--bounding-set=-all", "--inh-caps=-all"] : [];
        string[] command = [.. prefix, "dotnet", typeof(CliCommands).Assembly.Location, .. args];
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            RedirectStandardError = true,
            RedirectStandardOutput = true,
        };
        foreach (var (name, value) in environment)
        {
            start.Environment[name] = value;
        }

        _process = Process.Start(start)!;
        _errors = _process.StandardError.ReadToEndAsync(CancellationToken.None);
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Reads standard output up to a line that contains the text, and returns that line.</summary>
    public async Task<string> WaitForLineAsync(string text)
    {
        while (
            await _process.StandardOutput.ReadLineAsync(Cancellation).AsTask().WaitAsync(TestTimeout.Hang, Cancellation)
                is { } line
        )
        {
            _output.AppendLine(line);
            if (line.Contains(text, StringComparison.Ordinal))
            {
                return line;
            }
        }

        throw new InvalidOperationException($"The program did not print '{text}': {_output}{await _errors}");
    }

    public async Task TerminateAsync()
    {
        using var kill = Process.Start("kill", ["-TERM", _process.Id.ToString(CultureInfo.InvariantCulture)]);
        await kill.WaitForExitAsync(Cancellation);
    }

    public Task KillAsync()
    {
        _process.Kill();
        return _process.WaitForExitAsync(Cancellation);
    }

    public async Task<CliRun> WaitForExitAsync()
    {
        _output.Append(
            await _process.StandardOutput.ReadToEndAsync(Cancellation).WaitAsync(TestTimeout.Hang, Cancellation)
        );
        await _process.WaitForExitAsync(Cancellation);
        return new(_process.ExitCode, _output.ToString(), await _errors);
    }

    public void Dispose()
    {
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
    }
}
