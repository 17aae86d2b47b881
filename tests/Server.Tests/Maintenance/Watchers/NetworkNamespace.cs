using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using Jarvis.Server.Tests.RealPrograms;

namespace Jarvis.Server.Tests.Maintenance.Watchers;

/// <summary>A network namespace without a route to this machine. Disposing it kills the programs that it has started.</summary>
internal sealed class NetworkNamespace : IDisposable
{
    private readonly string _nsenter = ExternalProgram.FindOrSkip("util-linux", "nsenter");
    private readonly List<Process> _programs = [];
    private readonly Process _holder;

    private NetworkNamespace(Process holder) => _holder = holder;

    /// <summary>The process ID by which <c>ip</c> and <c>nsenter</c> find the namespace.</summary>
    public string Id => _holder.Id.ToString(CultureInfo.InvariantCulture);

    /// <summary>The output of all its programs.</summary>
    public ConcurrentQueue<string> Log { get; } = new();

    public static async Task<NetworkNamespace> CreateAsync()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "Network namespaces need root.");
        var unshare = ExternalProgram.FindOrSkip("util-linux", "unshare");

        // The holder ends with its standard input, also if the test process is killed.
        var holder = Process.Start(
            new ProcessStartInfo(unshare, ["--net", "/bin/sh", "-c", "echo ready && exec cat"])
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        var cancellationToken = TestContext.Current.CancellationToken;
        if (await holder.StandardOutput.ReadLineAsync(cancellationToken) is null)
        {
            using (holder)
            {
                Assert.Skip(
                    $"This machine cannot create network namespaces: {await holder.StandardError.ReadToEndAsync(cancellationToken)}"
                );
            }
        }

        return new(holder);
    }

    /// <summary>Runs a program to its end.</summary>
    public Task<(int ExitCode, string Output)> RunAsync(params string[] command) =>
        ExternalProgram.RunAsync(_nsenter, "", ["--target", Id, "--net", .. command]);

    /// <summary>Starts a program. <c>nsenter</c> replaces itself with it, so a signal to the result reaches the program.</summary>
    public Process Start(params string[] command)
    {
        var start = new ProcessStartInfo(_nsenter, ["--target", Id, "--net", .. command])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment.Clear();
        var program = Process.Start(start)!;
        _programs.Add(program);
        program.OutputDataReceived += Record;
        program.ErrorDataReceived += Record;
        program.BeginOutputReadLine();
        program.BeginErrorReadLine();
        return program;
    }

    public void Dispose()
    {
        foreach (var process in _programs.Append(_holder))
        {
            process.Kill();
            process.WaitForExit();
            process.Dispose();
        }
    }

    private void Record(object sender, DataReceivedEventArgs line)
    {
        if (line.Data is { } text)
        {
            Log.Enqueue(text);
        }
    }
}
