using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Hosting;

/// <summary>The host of a simulated node: who signs in there and with which key, and by which it proves itself.</summary>
/// <param name="Port">On the loopback.</param>
/// <param name="Account">Of this machine.</param>
/// <param name="KeyFile">For this node alone.</param>
/// <param name="Fingerprint">Of its own key, which is an ed25519.</param>
/// <param name="OnlyTerminal">Why it is for terminals alone, as a shell of this machine; null when it is a host of its own.</param>
internal sealed record DemoHost(int Port, string Account, string KeyFile, string Fingerprint, string? OnlyTerminal);

/// <summary>Hosts for the nodes of the simulated cluster, behind an OpenSSH server on the loopback alone, with keys made for it. Each node
/// has a key of its own, which leads into its corner of this machine: <c>demo-node.sh</c> says what that is.</summary>
internal sealed partial class DemoShell(
    IOptions<DemoOptions> demo,
    IConfiguration configuration,
    ILogger<DemoShell> log
) : IHostedService, IDisposable
{
    private const string Program = "/usr/sbin/sshd";
    private const UnixFileMode Owner = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private readonly Dictionary<string, DemoHost> _hosts = [];
    private string _trouble =
        "This node is simulated, and this server was started without hosts for such nodes (Demo:Terminals).";
    private Running? _running;

    /// <summary>The host of a simulated node, or else why there is none.</summary>
    public (DemoHost? Host, string? Why) Find(string node)
    {
        if (_running is not { } running)
        {
            return (null, _trouble);
        }

        if (!Name().IsMatch(node))
        {
            return (null, $"{node} is no name of a host.");
        }

        try
        {
            lock (_hosts)
            {
                return (_hosts.TryGetValue(node, out var host) ? host : _hosts[node] = Let(running, node), null);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return (null, $"This node is simulated, and no key could be made for its host: {e.Message}");
        }
    }

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (!demo.Value.Terminals)
        {
            return;
        }

        if (!File.Exists(Program))
        {
            _trouble =
                "This node is simulated. To have a terminal and files on it, install OpenSSH on the machine that runs Jarvis, as with apt-get install openssh-server, and start Jarvis again.";
            return;
        }

        try
        {
            _running = await BeginAsync(
                Path.Combine(Path.GetFullPath(configuration["Data:Folder"] ?? "data"), "demo", "ssh"),
                cancellationToken
            );
        }
        catch (Exception e)
            when (e
                    is IOException
                        or UnauthorizedAccessException
                        or System.ComponentModel.Win32Exception
                        or InvalidDataException
                        or SocketException
                        or OperationCanceledException
            )
        {
            _trouble = $"This node is simulated, and the OpenSSH server for its host did not start: {e.Message}";
            LogFailed(e.Message);
        }
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        End();
        return Task.CompletedTask;
    }

    public void Dispose() => End();

    private async Task<Running> BeginAsync(string folder, CancellationToken cancellationToken)
    {
        if (OperatingSystem.IsWindows())
        {
            throw new IOException("OpenSSH is looked for on Linux alone.");
        }

        // With the keys and the processes of an earlier run, which have ended.
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }

        Directory.CreateDirectory(folder, Owner | UnixFileMode.UserExecute);
        // The service of the distribution makes it, which may never have run.
        if (Environment.IsPrivilegedProcess)
        {
            Directory.CreateDirectory("/run/sshd");
        }

        var script = Path.Combine(folder, "node");
        await using (var target = new FileStream(script, New(Owner | UnixFileMode.UserExecute)))
        await using (var source = typeof(DemoShell).Assembly.GetManifestResourceStream("demo-node.sh")!)
        {
            await source.CopyToAsync(target, cancellationToken);
        }

        // Its input has ended, and with it the node, when it is made.
        var trial = await SaysAsync(script, ["make", "trial"], cancellationToken);
        var onlyTerminal =
            trial.Code == 0
                ? null
                : $"This node is simulated and has a terminal alone, as this machine gives no namespaces to {Environment.UserName}: {Last(trial.Errors)} "
                    + "Allow them (sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 on Ubuntu, kernel.unprivileged_userns_clone=1 on older Debian; in a container they need its seccomp profile), and start Jarvis again.";
        if (onlyTerminal is not null)
        {
            LogTerminalsAlone(Last(trial.Errors));
        }

        await DoAsync(
            "ssh-keygen",
            ["-q", "-t", "ed25519", "-N", "", "-C", "jarvis-demo", "-f", Path.Combine(folder, "host")],
            cancellationToken
        );
        var shown = (await DoAsync("ssh-keygen", ["-lf", Path.Combine(folder, "host.pub")], cancellationToken)).Split(
            ' '
        );
        var fingerprint =
            shown.Length > 1 ? shown[1] : throw new InvalidDataException("ssh-keygen shows no fingerprint.");
        var port = FreePort();
        // At home the shell would read on each command what its owner has set up there, which takes its time and may say something.
        await File.WriteAllTextAsync(
            Path.Combine(folder, "config"),
            string.Create(
                CultureInfo.InvariantCulture,
                $"""
                Port {port}
                ListenAddress 127.0.0.1
                HostKey "{folder}/host"
                AuthorizedKeysFile "{folder}/authorized"
                AuthenticationMethods publickey
                AllowUsers {Environment.UserName}
                DisableForwarding yes
                MaxStartups 100
                PidFile none
                StrictModes no
                UsePAM no
                Subsystem sftp sftp
                {(onlyTerminal is null ? $"SetEnv \"HOME={folder}\"" : "")}

                """
            ),
            cancellationToken
        );

        // It ends with this process, however that ends: then nobody holds the other end of what it reads. So do the nodes, which read "life".
        var server = Process.Start(
            new ProcessStartInfo(
                "/bin/sh",
                [
                    "-c",
                    "mkfifo -m 600 \"$0\" && exec 9<>\"$0\" && { \"$@\" 9>&- & cat >/dev/null 9>&-; kill $!; }",
                    Path.Combine(folder, "life"),
                    Program,
                    "-D",
                    "-e",
                    "-f",
                    Path.Combine(folder, "config"),
                ]
            )
            {
                RedirectStandardInput = true,
                RedirectStandardError = true,
            }
        ) ?? throw new IOException("/bin/sh did not start.");
        try
        {
            using var late = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            late.CancelAfter(Patience);
            for (var line = ""; !line.StartsWith("Server listening", StringComparison.Ordinal); )
            {
                line = await server.StandardError.ReadLineAsync(late.Token)
                    ?? throw new IOException($"it ended at once. {line}");
            }
        }
        catch
        {
            End(server);
            throw;
        }

        _ = server.StandardError.BaseStream.CopyToAsync(Stream.Null, CancellationToken.None);
        return new(server, folder, port, fingerprint, onlyTerminal);
    }

    /// <summary>Makes the key of a node, and lets it in.</summary>
    private static DemoHost Let(Running at, string node)
    {
        var file = Path.Combine(at.Folder, $"{node}.key");
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using (var stream = new StreamWriter(file, New(Owner)))
        {
            stream.Write(key.ExportECPrivateKeyPem());
        }

        var point = key.ExportParameters(includePrivateParameters: false).Q;
        byte[] shown =
        [
            .. Part("ecdsa-sha2-nistp256"u8),
            .. Part("nistp256"u8),
            .. Part([4, .. point.X!, .. point.Y!]),
        ];
        var script = Path.Combine(at.Folder, "node")
            .Replace("'", "'\\''", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal);
        File.AppendAllText(
            Path.Combine(at.Folder, "authorized"),
            $"restrict,pty,command=\"'{script}' {(at.OnlyTerminal is null ? $"enter {node}" : "shell")}\" ecdsa-sha2-nistp256 {Convert.ToBase64String(shown)}\n"
        );
        return new(at.Port, Environment.UserName, file, at.Fingerprint, at.OnlyTerminal);
    }

    private static byte[] Part(ReadOnlySpan<byte> bytes) => [0, 0, 0, (byte)bytes.Length, .. bytes];

    private void End()
    {
        if (Interlocked.Exchange(ref _running, null) is { } running)
        {
            End(running.Server);
        }
    }

    private static void End(Process server)
    {
        try
        {
            server.Kill(entireProcessTree: true);
        }
        catch (InvalidOperationException)
        {
            // It has ended already.
        }

        server.Dispose();
    }

    private static FileStreamOptions New(UnixFileMode mode)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = mode;
        }

        return options;
    }

    private static async Task<string> DoAsync(
        string program,
        string[] arguments,
        CancellationToken cancellationToken
    ) =>
        await SaysAsync(program, arguments, cancellationToken) is (0, var output, _)
            ? output
            : throw new IOException($"{program} failed.");

    private static async Task<(int Code, string Output, string Errors)> SaysAsync(
        string program,
        string[] arguments,
        CancellationToken cancellationToken
    )
    {
        using var process = Process.Start(
            new ProcessStartInfo(program, arguments)
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        ) ?? throw new IOException($"{program} did not start.");
        using var late = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        late.CancelAfter(Patience);
        process.StandardInput.Close();
        try
        {
            var errors = process.StandardError.ReadToEndAsync(late.Token);
            var output = await process.StandardOutput.ReadToEndAsync(late.Token);
            await process.WaitForExitAsync(late.Token);
            return (process.ExitCode, output, await errors);
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            throw;
        }
    }

    private static string Last(string errors) =>
        errors.Trim().Split('\n')[^1].Trim().TrimEnd('.') is { Length: > 0 } line ? $"{line}." : "nothing says why.";

    private static int FreePort()
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return ((IPEndPoint)socket.LocalEndPoint!).Port;
    }

    /// <summary>As a name of a file and a word of a shell, too.</summary>
    [GeneratedRegex(@"\A[A-Za-z0-9][A-Za-z0-9\-]{0,62}\z")]
    private static partial Regex Name();

    [LoggerMessage(Level = LogLevel.Warning, Message = "Simulated nodes have no hosts: {Why}")]
    private partial void LogFailed(string why);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Simulated nodes have terminals alone, in this machine itself: {Why}"
    )]
    private partial void LogTerminalsAlone(string why);

    private sealed record Running(Process Server, string Folder, int Port, string Fingerprint, string? OnlyTerminal);
}
