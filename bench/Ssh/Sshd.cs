using System.Diagnostics;
using System.Globalization;
using Jarvis.Bench.Harness;
using Jarvis.Testing;

namespace Jarvis.Bench.Ssh;

/// <summary>
/// An OpenSSH server on loopback for the current user, with generated keys. It has its own home folder, so that the
/// user's shell startup files do not affect the figures.
/// </summary>
internal sealed class Sshd : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("jarvis-ssh-");
    private ChildProcess? _child;

    private Sshd() { }

    public int Port { get; } = TestPorts.Next();

    public string KeyFile => GetPath("user");

    /// <summary>The command-line options for OpenSSH's clients.</summary>
    public string[] Options =>
        [
            "-q",
            "-i",
            KeyFile,
            "-o",
            "StrictHostKeyChecking=no",
            "-o",
            "UserKnownHostsFile=/dev/null",
            "-o",
            string.Create(CultureInfo.InvariantCulture, $"Port={Port}"),
        ];

    public static string Target => $"{Environment.UserName}@127.0.0.1";

    /// <summary>The server settings that map every node to this host.</summary>
    public IReadOnlyDictionary<string, string> Settings =>
        new Dictionary<string, string>
        {
            ["Ssh:Hosts:0:Address"] = "127.0.0.1",
            ["Ssh:Hosts:0:Port"] = Port.ToString(CultureInfo.InvariantCulture),
            ["Ssh:Hosts:0:User"] = Environment.UserName,
            ["Ssh:Hosts:0:KeyFile"] = KeyFile,
        };

    public static async Task<Sshd> StartAsync(CancellationToken cancellationToken)
    {
        var server = new Sshd();
        try
        {
            foreach (var key in new[] { "host", "user" })
            {
                await RunAsync(
                    "ssh-keygen",
                    ["-q", "-t", "ed25519", "-N", "", "-f", server.GetPath(key)],
                    cancellationToken
                );
            }

            await File.WriteAllTextAsync(
                server.GetPath("conf"),
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"""
                    Port {server.Port}
                    ListenAddress 127.0.0.1
                    HostKey {server.GetPath("host")}
                    AuthorizedKeysFile {server.GetPath("user.pub")}
                    PidFile none
                    StrictModes no
                    UsePAM no
                    Subsystem sftp internal-sftp
                    SetEnv HOME={server._folder.FullName}

                    """
                ),
                cancellationToken
            );
            if (Environment.IsPrivilegedProcess)
            {
                Directory.CreateDirectory("/run/sshd");
            }

            server._child = ChildProcess.Start(
                "/usr/sbin/sshd",
                ["-D", "-e", "-f", server.GetPath("conf")],
                new Dictionary<string, string>()
            );
            while (!server._child.Lines.Any(l => l.Text.StartsWith("Server listening", StringComparison.Ordinal)))
            {
                if (server._child.HasExited)
                {
                    throw new InvalidOperationException(
                        $"The SSH server exited during startup.\n{server._child.Tail(8)}"
                    );
                }

                await Rig.PauseAsync(TimeSpan.FromMilliseconds(20), cancellationToken);
            }

            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <summary>Returns the path of a file in the server's temporary folder.</summary>
    public string GetPath(string name) => Path.Combine(_folder.FullName, name);

    /// <summary>Returns the host key's fingerprint as <c>ssh-keygen -l</c> prints it.</summary>
    public async Task<string> FingerprintAsync(CancellationToken cancellationToken) =>
        (await RunAsync("ssh-keygen", ["-lf", GetPath("host.pub")], cancellationToken)).Split(' ')[1];

    /// <summary>Runs a program and returns its output. Throws if it fails.</summary>
    public static async Task<string> RunAsync(string program, string[] arguments, CancellationToken cancellationToken)
    {
        using var process = Process.Start(
            new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true, RedirectStandardError = true }
        )!;
        var errors = process.StandardError.ReadToEndAsync(cancellationToken);
        var output = await process.StandardOutput.ReadToEndAsync(cancellationToken);
        await process.WaitForExitAsync(cancellationToken);
        return process.ExitCode == 0 ? output : throw new InvalidOperationException($"{program}: {await errors}");
    }

    public async ValueTask DisposeAsync()
    {
        if (_child is not null)
        {
            await _child.DisposeAsync();
        }

        _folder.Delete(recursive: true);
    }
}
