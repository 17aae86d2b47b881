using System.Diagnostics;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.RealPrograms;

namespace Jarvis.Server.Tests.Integrations.Hosts;

/// <summary>
/// A stand-in for a guest with Debian's programs, or with only BusyBox, and with no network beyond its own loopback
/// interface. See <c>shell-guest.sh</c>.
/// </summary>
internal sealed class ShellGuest(Process init, string pid) : IAsyncDisposable
{
    /// <summary>The container of a <see cref="HostRig"/> that <see cref="Attach"/> replaces.</summary>
    public const int Vmid = 101;

    private readonly string[] _enter = ["/usr/bin/nsenter", "-t", pid, "-m", "-n", "-p", "-r", "-w", "--"];

    /// <summary>Runs the program that follows it in this guest.</summary>
    public string EnterCommand => string.Join(' ', _enter);

    /// <param name="system"><c>debian</c> or <c>busybox</c>.</param>
    public static async Task<ShellGuest> StartAsync(string system)
    {
        QuickRun.SkipServerTest();
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "Namespaces need root.");
        var busybox = ExternalProgram.FindOrSkip("containers", "busybox");
        using var script = new StreamReader(typeof(ShellGuest).Assembly.GetManifestResourceStream("shell-guest.sh")!);
        var text = await script.ReadToEndAsync(ToolRig.Cancellation);
        string[] arguments =
        [
            "--mount",
            "--net",
            "--pid",
            "--fork",
            "--kill-child",
            "/bin/sh",
            "-c",
            text,
            "guest",
            busybox,
            system,
        ];
        var init = Process.Start(
            new ProcessStartInfo("/usr/bin/unshare", arguments)
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        var errors = init.StandardError.ReadToEndAsync(CancellationToken.None);
        var pid = await init.StandardOutput.ReadLineAsync(ToolRig.Cancellation);
        if (pid is null)
        {
            init.Dispose();
            Assert.Skip($"This machine cannot create namespaces: {await errors}");
        }

        return new(init, pid);
    }

    /// <summary>Makes <c>pct exec</c> on the rig's nodes run its command in this guest.</summary>
    public void Attach(HostRig rig) => rig.Host.AddStub("pct", $"shift 3; exec {EnterCommand} \"$@\"");

    /// <summary>Runs a script as root in the guest, and asserts that it succeeds.</summary>
    public async Task<string> RunAsync(string script)
    {
        var (exitCode, output) = await ExternalProgram.RunAsync(
            _enter[0],
            "",
            [.. _enter[1..], "/bin/sh", "-c", $"set -e; export PATH=/usr/sbin:/usr/bin; {script}"]
        );
        Assert.True(exitCode == 0, output);
        return output;
    }

    public async ValueTask DisposeAsync()
    {
        init.StandardInput.Close();
        await init.WaitForExitAsync(CancellationToken.None);
        init.Dispose();
    }
}
