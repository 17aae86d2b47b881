using System.Diagnostics;
using Jarvis.Server.Tests.Integrations.Notifications;

namespace Jarvis.Server.Tests.RealPrograms;

/// <summary>A third-party program that a test runs. It gets an empty environment, so no setting of the user applies.</summary>
internal sealed class ExternalProgram : IAsyncDisposable
{
    private readonly Process _process;
    private readonly Task<string> _output;
    private readonly Task<string> _errors;

    private ExternalProgram(string path, string[] arguments)
    {
        var start = new ProcessStartInfo(path, arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment.Clear();
        _process = Process.Start(start)!;
        _output = _process.StandardOutput.ReadToEndAsync(CancellationToken.None);
        _errors = _process.StandardError.ReadToEndAsync(CancellationToken.None);
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Finds a program in the test tools cache or on PATH, or skips the test.</summary>
    public static string FindOrSkip(string package, string program)
    {
        var cache = Environment.GetEnvironmentVariable("XDG_CACHE_HOME") is { Length: > 0 } configured
            ? configured
            : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".cache");
        var installed = Path.Combine(cache, "jarvis-test-tools", package, "bin");
        var path = (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .Prepend(installed)
            .Select(folder => Path.Combine(folder, program))
            .FirstOrDefault(File.Exists);
        Assert.SkipWhen(
            path is null,
            $"{program} is not in {installed} or on PATH. ./test.sh --full installs it where it can."
        );
        return path!;
    }

    /// <summary>Starts a program that runs until it is disposed.</summary>
    public static ExternalProgram Start(string path, params string[] arguments) => new(path, arguments);

    /// <summary>Fails the test with the program's output if the program has ended.</summary>
    public async Task AssertRunningAsync()
    {
        if (_process.HasExited)
        {
            Assert.Fail($"The program exited with code {_process.ExitCode}: {await _output}{await _errors}");
        }
    }

    /// <summary>Starts a server and waits until it listens on the loopback port.</summary>
    public static async Task<ExternalProgram> StartServerAsync(string path, int port, params string[] arguments)
    {
        var server = new ExternalProgram(path, arguments);
        try
        {
            var listening = Loopback.WaitForListenerAsync(port);
            if (await Task.WhenAny(listening, server._errors) != listening)
            {
                Assert.Fail($"{path} exited: {await server._output}{await server._errors}");
            }

            await listening;
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <summary>Runs a program to its end. The output includes standard error.</summary>
    public static async Task<(int ExitCode, string Output)> RunAsync(
        string path,
        string input,
        params string[] arguments
    )
    {
        await using var program = new ExternalProgram(path, arguments);
        await program._process.StandardInput.WriteAsync(input.AsMemory(), Cancellation);
        program._process.StandardInput.Close();
        await program._process.WaitForExitAsync(Cancellation);
        return (program._process.ExitCode, await program._output + await program._errors);
    }

    public async ValueTask DisposeAsync()
    {
        _process.Kill(entireProcessTree: true);
        await _process.WaitForExitAsync(CancellationToken.None);
        await Task.WhenAll(_output, _errors);
        _process.Dispose();
    }
}
